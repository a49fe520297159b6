package dev.troupe.gfs.s3.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.pekko.util.ByteString;

/** An element of a request's XML, without attributes and namespace. */
public record XmlElement(String name, String text, List<XmlElement> children) {
  private static final int MAX_DEPTH = 4;

  /** Enough for 10,000 parts. */
  private static final int MAX_ELEMENTS = 60_000;

  /** Refuses a DTD, and so all entities but XML's own. */
  public static XmlElement parse(ByteString document, String root) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    // Java 24 allows only 100,000 of &amp; and the like, which 1,000 keys may exceed.
    factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", "0");
    factory.setProperty("jdk.xml.totalEntitySizeLimit", "0");
    try {
      // The parser would print its complaints about bad UTF-8 and broken DTDs.
      String text = UTF_8.newDecoder().decode(document.asByteBuffer()).toString();
      if (text.contains("<!DOCTYPE")) {
        throw malformed("it has a DTD");
      }
      XMLStreamReader in =
          factory.createXMLStreamReader(new StringReader(text.replaceFirst("^\\x{FEFF}", "")));
      in.nextTag();
      XmlElement element = read(in, 1, new AtomicInteger());
      while (in.hasNext()) {
        in.next();
      }
      if (!element.name.equals(root)) {
        throw malformed("its root must be " + root);
      }
      return element;
    } catch (XMLStreamException | CharacterCodingException e) {
      throw malformed(e.getMessage());
    }
  }

  private static XmlElement read(XMLStreamReader in, int depth, AtomicInteger count)
      throws XMLStreamException {
    if (depth > MAX_DEPTH || count.incrementAndGet() > MAX_ELEMENTS) {
      throw malformed("it has too many elements");
    }
    String name = in.getLocalName();
    StringBuilder text = new StringBuilder();
    List<XmlElement> children = new ArrayList<>();
    while (in.next() != XMLStreamConstants.END_ELEMENT) {
      if (in.isStartElement()) {
        children.add(read(in, depth + 1, count));
      } else if (in.isCharacters()) {
        text.append(in.getText());
      }
    }
    return new XmlElement(name, text.toString(), List.copyOf(children));
  }

  /** The children of a name, of which there must be at least one. */
  public List<XmlElement> all(String child, int max) {
    List<XmlElement> found = named(child).toList();
    if (found.isEmpty() || found.size() > max) {
      throw malformed("%s takes 1 to %s of %s".formatted(name, max, child));
    }
    return found;
  }

  public Optional<String> optional(String child) {
    List<XmlElement> found = named(child).toList();
    if (found.size() > 1 || found.stream().anyMatch(it -> !it.children.isEmpty())) {
      throw malformed(child + " must be one text");
    }
    return found.stream().findFirst().map(XmlElement::text);
  }

  public String required(String child) {
    return optional(child).orElseThrow(() -> malformed(name + " lacks " + child));
  }

  private Stream<XmlElement> named(String child) {
    return children.stream().filter(it -> it.name.equals(child));
  }

  private static S3Failure malformed(String why) {
    return S3Error.MALFORMED_XML.because("the XML is not valid: " + why);
  }
}
