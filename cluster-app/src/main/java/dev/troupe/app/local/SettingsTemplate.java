package dev.troupe.app.local;

import dev.troupe.app.spec.ServiceSpecs;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Every key that an operator may set, all of them commented out: this module's own text, and behind
 * it the defaults of the modules that document themselves for operators, too.
 */
public final class SettingsTemplate {

  private static final String OWN = "troupe-template.conf";
  private static final ClassLoader LOADER = SettingsTemplate.class.getClassLoader();

  private SettingsTemplate() {}

  /** The whole text. */
  public static String text() {
    List<String> defaults = LOADER.resources("reference.conf").map(ServiceSpecs::read).toList();
    return Stream.concat(
            Stream.of("users", "net"), ServiceSpecs.all().flatMap(it -> Stream.of(it.settings())))
        .flatMap(
            name ->
                name.endsWith(".conf")
                    ? Stream.of(included(name))
                    : defaults.stream().map(file -> section(name, file)))
        .collect(Collectors.joining("", ServiceSpecs.read(LOADER.getResource(OWN)), ""));
  }

  private static String included(String file) {
    String all = ServiceSpecs.read(LOADER.getResource(file));
    return "\n" + commentedOut(all.replaceAll("troupe.kryo.modules.*\n+", ""));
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
    // A node refuses troupe.cluster, which is for applications.
    return commentedOut(own.replaceAll("(?m)(^#.*\n)*^troupe\\.cluster\\..*\n+", ""));
  }

  private static String commentedOut(String settings) {
    return settings.replaceAll("(?m)^( *)(?=[a-z][a-z0-9.-]* *=)", "$1#");
  }
}
