/**
 * Building blocks for the CLI's output, which matches the real CLI byte for byte: {@link TextTable} for tables,
 * {@link ColumnBlock} for labeled values, and {@link Humanize} for numbers, sizes, durations and times. A
 * {@link ReportContext} selects the CLI version and the terminal settings.
 *
 * <p>Rendering is pure and reads no clock. Ages are relative to the {@code ts} field of a response, so a captured
 * response renders exactly as the real CLI printed it.
 */
@NullMarked
package wavetank.sim.natscli.format;

import org.jspecify.annotations.NullMarked;
