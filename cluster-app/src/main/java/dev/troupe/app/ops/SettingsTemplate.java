package dev.troupe.app.ops;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Every key that an operator may set, all of them commented out: this module's own text, and behind
 * it the defaults of the modules that document themselves for operators, too.
 */
public final class SettingsTemplate {

  private static final String OWN = "troupe-template.conf";

  /** Sections that stand in the {@code reference.conf} of their modules, and nowhere else. */
  private static final List<String> SECTIONS =
      List.of(
          "net",
          "gfs",
          "webhdfs",
          "mapreduce",
          "shards",
          "frangipani",
          "zookeeper",
          "craq",
          "aurora",
          "vmft",
          "tx");

  /** Files of further keys, which the {@code reference.conf} of a section's module includes. */
  private static final Map<String, List<String>> INCLUDED =
      Map.of(
          "aurora", List.of("aurora-sql.conf", "aurora-ports.conf"),
          "vmft", List.of("troupe-vm-wasm.conf"));

  private SettingsTemplate() {}

  /** The whole text. */
  public static String text() {
    try {
      ClassLoader loader = SettingsTemplate.class.getClassLoader();
      StringBuilder text = new StringBuilder(read(loader.getResource(OWN)));
      List<URL> defaults = Collections.list(loader.getResources("reference.conf"));
      for (String section : SECTIONS) {
        for (URL file : defaults) {
          text.append(section(section, read(file)));
        }
        for (String file : INCLUDED.getOrDefault(section, List.of())) {
          String own = read(loader.getResource(file)).replaceAll("troupe.kryo.modules.*\n+", "");
          text.append('\n').append(commentedOut(own));
        }
      }
      return text.toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * What a module's file says behind the line that names its messages, if any; nothing of another
   * one.
   */
  private static String section(String name, String file) {
    int start = file.indexOf("troupe.kryo.modules." + name + " =");
    String own =
        start >= 0
            ? file.substring(file.indexOf('\n', start) + 1)
            : file.contains("\ntroupe." + name + " {") ? "\n" + file : "";
    return commentedOut(own);
  }

  private static String commentedOut(String settings) {
    return settings.replaceAll("(?m)^( *)(?=[a-z][a-z0-9.-]* *=)", "$1#");
  }

  private static String read(URL file) throws IOException {
    try (InputStream in = file.openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
