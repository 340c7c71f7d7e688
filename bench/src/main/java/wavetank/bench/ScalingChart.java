package wavetank.bench;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Dimension;
import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.io.StringWriter;
import java.text.NumberFormat;
import java.util.Locale;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.batik.svggen.SVGGraphics2D;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.axis.LogAxis;
import org.jfree.chart.axis.NumberTickUnit;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.data.xy.XYSeries;
import org.jfree.data.xy.XYSeriesCollection;
import org.w3c.dom.Document;

/** Draws scaling curves on logarithmic axes. */
final class ScalingChart {
    private static final int WIDTH = 900;
    private static final int HEIGHT = 560;

    /** The Okabe-Ito palette, which is safe for color-blind readers. */
    private static final Color[] COLORS = {
        new Color(0x0072B2),
        new Color(0xE69F00),
        new Color(0x009E73),
        new Color(0xD55E00),
        new Color(0xCC79A7),
        new Color(0x000000),
        new Color(0x56B4E9)
    };

    private static final String SVG_NAMESPACE = "http://www.w3.org/2000/svg";

    private final XYSeriesCollection curves = new XYSeriesCollection();

    /**
     * Adds a curve.
     *
     * @param nanos the time per unit of work at each point, in ns
     */
    void add(ScalingCurve curve, double[] nanos) {
        XYSeries series = new XYSeries(curve.operation() + ", by " + curve.parameter());
        for (int i = 0; i < nanos.length; i++) {
            series.add((double) curve.points().get(i).x(), nanos[i]);
        }
        curves.addSeries(series);
    }

    /** Returns the chart as an SVG document. Labels are rendered as text, not as outlines. */
    String toSvg() throws IOException {
        SVGGraphics2D graphics = new SVGGraphics2D(document());
        chart().draw(graphics, new Rectangle2D.Double(0, 0, WIDTH, HEIGHT));
        graphics.setSVGCanvasSize(new Dimension(WIDTH, HEIGHT));
        StringWriter text = new StringWriter();
        graphics.stream(text, true);
        return text.toString();
    }

    private static Document document() {
        try {
            return DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .getDOMImplementation()
                    .createDocument(SVG_NAMESPACE, "svg", null);
        } catch (ParserConfigurationException e) {
            throw new AssertionError("cannot create the default XML document builder", e);
        }
    }

    private JFreeChart chart() {
        XYPlot plot =
                new XYPlot(curves, logarithmicAxis("parameter value"), logarithmicAxis("CPU time (ns)"), renderer());
        plot.setBackgroundPaint(Color.WHITE);
        plot.setRangeGridlinePaint(Color.LIGHT_GRAY);
        plot.setDomainGridlinePaint(Color.LIGHT_GRAY);
        JFreeChart chart = new JFreeChart(plot);
        chart.setBackgroundPaint(Color.WHITE);
        chart.getLegend().setPosition(RectangleEdge.BOTTOM);
        return chart;
    }

    private static XYLineAndShapeRenderer renderer() {
        XYLineAndShapeRenderer renderer = new XYLineAndShapeRenderer(true, true);
        renderer.setDefaultStroke(new BasicStroke(2));
        renderer.setAutoPopulateSeriesStroke(false);
        for (int i = 0; i < COLORS.length; i++) {
            renderer.setSeriesPaint(i, COLORS[i]);
        }
        return renderer;
    }

    private static LogAxis logarithmicAxis(String label) {
        LogAxis axis = new LogAxis(label);
        axis.setTickUnit(new NumberTickUnit(1)); // one tick per power of ten
        axis.setNumberFormatOverride(NumberFormat.getIntegerInstance(Locale.ROOT));
        return axis;
    }
}
