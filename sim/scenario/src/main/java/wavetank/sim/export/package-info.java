/**
 * Exporters that visualize a run: leaders, server states, faults and throughput.
 * {@link wavetank.sim.export.HtmlReportExporter} writes an HTML page, {@link wavetank.sim.export.PerfettoExporter} a
 * Perfetto trace, and {@link wavetank.sim.export.OpenMetricsExporter} OpenMetrics text for Prometheus.
 */
@NullMarked
package wavetank.sim.export;

import org.jspecify.annotations.NullMarked;
