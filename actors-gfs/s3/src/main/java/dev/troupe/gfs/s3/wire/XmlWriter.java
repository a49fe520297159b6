package dev.troupe.gfs.s3.wire;

import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.util.ByteString;

/** Builds the XML of an answer. Values always stay text. */
public final class XmlWriter {
  static final ByteString DECLARATION =
      ByteString.fromString("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
  static final ContentType TYPE = Responses.contentType("application/xml");

  private final StringBuilder out = new StringBuilder();
  private final Deque<String> open = new ArrayDeque<>();

  XmlWriter() {}

  /** Opens a document's root, in S3's namespace. */
  public XmlWriter(String root) {
    out.append('<').append(root).append(" xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">");
    open.push(root);
  }

  public XmlWriter open(String name) {
    out.append('<').append(name).append('>');
    open.push(name);
    return this;
  }

  public XmlWriter end() {
    out.append("</").append(open.pop()).append('>');
    return this;
  }

  public XmlWriter add(String name, Object value) {
    open(name);
    String text = value.toString();
    int from = 0;
    for (int at = 0; at < text.length(); at++) {
      char next = text.charAt(at);
      if (next == '<' || next == '>' || next == '&' || next < ' ') {
        out.append(text, from, at).append(escaped(next));
        from = at + 1;
      }
    }
    out.append(text.substring(from));
    return end();
  }

  public XmlWriter addUnlessEmpty(String name, String value) {
    return value.isEmpty() ? this : add(name, value);
  }

  private static String escaped(char special) {
    return switch (special) {
      case '<' -> "&lt;";
      case '>' -> "&gt;";
      case '&' -> "&amp;";
      default -> "&#" + (int) special + ";";
    };
  }

  /** Ends all open elements. */
  ByteString bytes() {
    while (!open.isEmpty()) {
      end();
    }
    return ByteString.fromString(out.toString());
  }

  public HttpResponse response() {
    return HttpResponse.create().withEntity(TYPE, DECLARATION.concat(bytes()));
  }
}
