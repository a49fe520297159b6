package dev.troupe.app.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.zookeeper.tree.ZnodeView;
import java.net.URLEncoder;
import java.util.Locale;

/**
 * An answer of {@link TreeRoutes} as HTML. Every value goes through {@link #add}, which escapes.
 */
final class TreePage {
  private static final String HEAD =
      """
      <!DOCTYPE html>
      <html lang="en">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width">
      <title>%s - Troupe</title>
      <style>
      :root { color-scheme: light dark }
      body { font: 15px/1.5 system-ui, sans-serif; max-width: 60em; margin: 2em auto; padding: 0 1em }
      h1 { font-size: 1.3em }
      h2 { font-size: 1em; margin: 1.5em 0 .3em; border-bottom: 1px solid #8886 }
      h1, li, pre, td, input { font-family: monospace }
      h1, li, pre, p { white-space: pre-wrap; overflow-wrap: anywhere }
      a { unicode-bidi: isolate }
      ul { list-style: none; padding: 0; columns: 18em }
      pre { background: #8882; padding: .6em; max-height: 24em; overflow: auto }
      th { font-weight: normal; text-align: left; padding-right: 2em }
      </style>
      """;

  private final StringBuilder html = new StringBuilder();
  private final JsonNode answer;
  private final String path;

  private TreePage(JsonNode answer) {
    this.answer = answer;
    this.path = answer.path("path").asText("/");
  }

  static String of(JsonNode answer) {
    return new TreePage(answer).write();
  }

  private String write() {
    add(HEAD, path);
    breadcrumbs();
    add("<form action=\"%s\">", TreeRoutes.PAGE);
    add("<input name=\"path\" aria-label=\"Path\" size=\"40\" value=\"%s\"> ", path);
    add("<button>Go</button></form>\n");
    if (answer.hasNonNull("error")) {
      add("<p role=\"alert\">Nothing to show: %s.</p>\n", answer.path("error").asText());
    } else {
      data();
      children();
      stat();
    }
    return html.toString();
  }

  private void breadcrumbs() {
    add("<h1>");
    link("/", 0, "znodes");
    int end = 0;
    for (String name : path.substring(1).split("/", -1)) {
      end += 1 + name.length();
      add(" / ");
      if (!name.isEmpty()) {
        link(path.substring(0, end), 0, name);
      }
    }
    add("</h1>\n");
  }

  private void data() {
    int length = answer.at("/stat/dataLength").asInt();
    add("<h2>Data</h2>\n");
    if (length == 0) {
      add("<p>None.</p>\n");
      return;
    }
    String encoding = answer.path("encoding").asText();
    add("<p>%s %s, as %s.", number(length), length == 1 ? "byte" : "bytes", encoding);
    if (answer.path("cut").asBoolean()) {
      add(" Cut after %s bytes; troupe zk get has all.", number(ZnodeView.MAX_DATA_BYTES));
    }
    String data = answer.path("data").asText();
    // A browser drops the first line break, which must not be the data's.
    add("</p>\n<pre>\n%s</pre>\n", encoding.equals("hex") ? data.replaceAll("..", "$0 ") : data);
  }

  private void children() {
    JsonNode names = answer.path("children");
    int all = answer.at("/stat/numChildren").asInt();
    int offset = Math.min(answer.path("offset").asInt(), all);
    add("<h2>Children</h2>\n<p>");
    if (names.isEmpty()) {
      add(all == 0 ? "None." : "No more.");
    } else {
      add("%s to %s of %s.", number(offset + 1), number(offset + names.size()), number(all));
    }
    if (offset > 0) {
      add(" ");
      link(path, Math.max(0, offset - ZnodeView.MAX_CHILDREN), "Previous");
    }
    if (answer.hasNonNull("next")) {
      add(" ");
      link(path, answer.path("next").asInt(), "Next");
    }
    add("</p>\n<ul>\n");
    for (JsonNode name : names) {
      add("<li>");
      link((path.equals("/") ? "" : path) + "/" + name.asText(), 0, name.asText());
      add("</li>\n");
    }
    add("</ul>\n");
  }

  private void stat() {
    add("<h2>Stat</h2>\n<table>\n");
    answer
        .path("stat")
        .properties()
        .forEach(
            it -> add("<tr><th>%s</th><td>%s</td></tr>\n", it.getKey(), it.getValue().asText()));
    add("</table>\n");
    add("<p>This node's copy at zxid %s. It may lag behind.</p>\n", answer.path("zxid").asText());
  }

  private void link(String to, int offset, String text) {
    String query = URLEncoder.encode(to, UTF_8).replace("%2F", "/");
    String from = offset == 0 ? "" : "&offset=" + offset;
    add("<a href=\"%s\">%s</a>", TreeRoutes.PAGE + "?path=" + query + from, text);
  }

  /** Each {@code %s} of the markup stands for a value. */
  private void add(String markup, String... values) {
    String[] parts = markup.split("%s", -1);
    html.append(parts[0]);
    for (int i = 0; i < values.length; i++) {
      html.append(escaped(values[i])).append(parts[i + 1]);
    }
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }

  private static String number(int value) {
    return String.format(Locale.ROOT, "%,d", value);
  }
}
