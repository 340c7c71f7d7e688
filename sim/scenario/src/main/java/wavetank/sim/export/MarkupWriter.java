package wavetank.sim.export;

import java.io.StringWriter;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Writes elements; all text is escaped. */
final class MarkupWriter {
    /** Something that writes. */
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

    /** Opens an element; {@code attributes}: names and values in turn. */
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

    /** Another attribute of the element that has just been opened. */
    MarkupWriter attribute(String attribute, Object value) {
        return perform(w -> writeAttributes(w, attribute, value));
    }

    /** An element that has nothing in it. */
    MarkupWriter empty(String name, Object... attributes) {
        return perform(w -> {
            w.writeEmptyElement(name);
            writeAttributes(w, attributes);
        });
    }

    /** Closes the element that was opened last. */
    MarkupWriter close() {
        return perform(w -> {
            w.writeCharacters("");
            w.writeEndElement();
        });
    }

    MarkupWriter text(String content) {
        return perform(w -> w.writeCharacters(content));
    }

    /** An element with nothing but text in it. */
    MarkupWriter element(String name, String content, Object... attributes) {
        return open(name, attributes).text(content).close();
    }

    /** As it is: for style sheets. */
    MarkupWriter raw(String content) {
        perform(w -> w.writeCharacters("")); // ends the tag that is open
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
