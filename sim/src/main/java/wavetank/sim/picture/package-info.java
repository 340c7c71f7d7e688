/**
 * A run to look at: who led, which servers were up, what was done to them, how many messages got through. {@link wavetank.sim.picture.HtmlReportExporter} draws one page,
 * {@link wavetank.sim.picture.PerfettoExporter} writes tracks for Perfetto, {@link wavetank.sim.picture.OpenMetricsExporter} what Prometheus would have measured.
 */
@NullMarked
package wavetank.sim.picture;

import org.jspecify.annotations.NullMarked;
