/**
 * A run to look at: who led, which servers were up, what was done to them, how many messages got through. {@link wavetank.sim.export.HtmlReportExporter} draws one page,
 * {@link wavetank.sim.export.PerfettoExporter} writes tracks for Perfetto, {@link wavetank.sim.export.OpenMetricsExporter} what Prometheus would have measured.
 */
@NullMarked
package wavetank.sim.export;

import org.jspecify.annotations.NullMarked;
