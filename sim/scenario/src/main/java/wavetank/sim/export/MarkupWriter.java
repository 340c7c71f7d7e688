package wavetank.sim.export;

import java.io.StringWriter;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Fluent writer for HTML and SVG elements. Text and attribute values are escaped. */
final class MarkupWriter {
    @FunctionalInterface
    private interface WriteAction {
        void write(XMLStreamWriter xml) throws XMLStreamException;
    }

    private final StringWriter text = new StringWriter();
    private final XMLStreamWriter xml;

    MarkupWriter() {
        try {
            this.xml = XMLOutputFactory.newInstance().createXMLStreamWriter(text);
        } catch (XMLStreamException e) {
            throw new IllegalStateException(e);
        }
    }

    private MarkupWriter perform(WriteAction action) {
        try {
            action.write(xml);
        } catch (XMLStreamException e) {
            throw new IllegalStateException(e);
        }
        return this;
    }

    /** Opens an element. {@code attributes} alternates names and values. */
    MarkupWriter open(String name, Object... attributes) {
        return perform(w -> {
            w.writeStartElement(name);
            writeAttributes(w, attributes);
        });
    }

    private static void writeAttributes(XMLStreamWriter xml, Object... attributes) throws XMLStreamException {
        for (int i = 0; i < attributes.length; i += 2) {
            xml.writeAttribute(attributes[i].toString(), attributes[i + 1].toString());
        }
    }

    /** Adds an attribute to the element that was just opened. */
    MarkupWriter attribute(String attribute, Object value) {
        return perform(w -> writeAttributes(w, attribute, value));
    }

    /** Writes an empty element. */
    MarkupWriter empty(String name, Object... attributes) {
        return perform(w -> {
            w.writeEmptyElement(name);
            writeAttributes(w, attributes);
        });
    }

    /** Closes the innermost open element. */
    MarkupWriter close() {
        return perform(w -> {
            w.writeCharacters("");
            w.writeEndElement();
        });
    }

    MarkupWriter text(String content) {
        return perform(w -> w.writeCharacters(content));
    }

    /** Writes an element that contains only text. */
    MarkupWriter element(String name, String content, Object... attributes) {
        return open(name, attributes).text(content).close();
    }

    /** Writes content without escaping it. */
    MarkupWriter raw(String content) {
        perform(w -> w.writeCharacters("")); // finishes the pending start tag
        perform(XMLStreamWriter::flush);
        text.append(content);
        return this;
    }

    @Override
    public String toString() {
        perform(XMLStreamWriter::flush);
        return text.toString();
    }
}
