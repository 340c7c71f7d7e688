package wavetank.sim.cli.output;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import wavetank.core.kernel.Micros;
import wavetank.sim.cli.support.IoErrors;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.text.ShellWords;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.RunResult.Outcome;
import wavetank.sim.run.output.RunResult.Verdict;

/**
 * A JUnit XML report with one test suite per run, one test case per expectation, and one test case for the run itself.
 * Times are virtual seconds, so the report is deterministic.
 */
public final class JUnitReport {
    private record Suite(Scenario scenario, RunResult result) {}

    private final List<Suite> suites = new ArrayList<>();

    public void add(Scenario scenario, RunResult result) {
        suites.add(new Suite(scenario, result));
    }

    public void write(String file) {
        try {
            Files.writeString(Path.of(file), toXml());
        } catch (IOException | InvalidPathException e) {
            throw new UsageException("--junit " + file + ": cannot be written: " + IoErrors.describe(e));
        }
    }

    String toXml() {
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newInstance().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeCharacters("\n");
            xml.writeStartElement("testsuites");
            for (Suite suite : suites) {
                write(xml, suite);
            }
            xml.writeCharacters("\n");
            xml.writeEndElement();
            xml.writeCharacters("\n");
            xml.close();
        } catch (XMLStreamException e) {
            throw new IllegalStateException(e);
        }
        return text.toString();
    }

    private static void write(XMLStreamWriter xml, Suite suite) throws XMLStreamException {
        RunResult result = suite.result();
        long unmetCount = result.expectations().stream().filter(e -> !e.met()).count();
        boolean otherFailure = result.verdict() == Verdict.FAIL && unmetCount == 0;
        xml.writeCharacters("\n  ");
        xml.writeStartElement("testsuite");
        xml.writeAttribute("name", suite.scenario().file() + " seed " + result.seed());
        xml.writeAttribute("tests", Integer.toString(result.expectations().size() + 1));
        xml.writeAttribute("failures", Long.toString(unmetCount + (otherFailure ? 1 : 0)));
        xml.writeAttribute("skipped", result.verdict() == Verdict.INCONCLUSIVE ? "1" : "0");
        xml.writeAttribute("time", formatSeconds(result.virtualMicros()));
        writeRunTestCase(xml, suite, otherFailure);
        for (Outcome outcome : result.expectations()) {
            writeExpectationTestCase(xml, suite, outcome);
        }
        xml.writeCharacters("\n  ");
        xml.writeEndElement();
    }

    private static void writeRunTestCase(XMLStreamWriter xml, Suite suite, boolean failed) throws XMLStreamException {
        startTestCase(xml, suite, suite.scenario().title());
        if (failed) {
            writeFailure(xml, suite, "the run failed");
        } else if (suite.result().verdict() == Verdict.INCONCLUSIVE) {
            xml.writeEmptyElement("skipped");
        }
        xml.writeEndElement();
    }

    private static void writeExpectationTestCase(XMLStreamWriter xml, Suite suite, Outcome outcome)
            throws XMLStreamException {
        startTestCase(xml, suite, outcome.text());
        if (!outcome.met()) {
            writeFailure(xml, suite, outcome.text() + ": actual " + outcome.description());
        }
        xml.writeEndElement();
    }

    private static void startTestCase(XMLStreamWriter xml, Suite suite, String name) throws XMLStreamException {
        xml.writeCharacters("\n    ");
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", suite.scenario().file());
        xml.writeAttribute("name", name);
    }

    /** Writes a failure whose body is the command that reproduces it. */
    private static void writeFailure(XMLStreamWriter xml, Suite suite, String message) throws XMLStreamException {
        xml.writeStartElement("failure");
        xml.writeAttribute("message", message);
        xml.writeCharacters(
                "./wavetank run " + ShellWords.quote(suite.scenario().file()) + " --seed "
                        + suite.result().seed());
        xml.writeEndElement();
    }

    private static String formatSeconds(long micros) {
        long millis = micros / Micros.MILLISECOND;
        return millis / 1000 + "." + Long.toString(1000 + millis % 1000).substring(1);
    }
}
