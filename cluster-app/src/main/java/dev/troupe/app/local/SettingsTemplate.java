package dev.troupe.app.local;

import dev.troupe.app.spec.ServiceSpecs;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Every key that an operator may set, commented out, in the words of the modules' defaults. */
public final class SettingsTemplate {

  private static final String HEAD =
      """
      # Every key that the operator of a node may want to set: what it means, its unit, and its default.
      # `troupe up` puts this file into the cluster's folder where there is none, for all its nodes; for
      # `troupe node --config FILE` copy it and begin with name, data and members. Remove the # before a key
      # to set it. A key that does not exist, or a value out of its bounds, ends the start with exit status
      # 2 and the key's name. Read at the start of a node, and only then. A wait of more than 24 days is
      # cut (docs/reference/setups.md, "The longest durations").
      """;

  /** Of these only the first block is for operators. */
  private static final List<String> PARTS = List.of("redis", "kv", "raft", "journal", "disk");

  private static final ClassLoader LOADER = SettingsTemplate.class.getClassLoader();

  private SettingsTemplate() {}

  /** Prints it, for the archive. */
  public static void main(String[] arguments) {
    System.out.print(text());
  }

  /** The whole text. */
  public static String text() {
    List<String> defaults =
        LOADER.resources("reference.conf").map(ServiceSpecs::read).distinct().toList();
    String own =
        defaults.stream()
            .filter(file -> file.contains("\ntroupe.node {"))
            .findFirst()
            .orElseThrow();
    Stream<String> services =
        Stream.concat(Stream.of("net"), ServiceSpecs.all().flatMap(it -> Stream.of(it.settings())))
            .flatMap(
                name ->
                    name.endsWith(".conf")
                        ? Stream.of(whole(read(name)))
                        : defaults.stream().map(file -> section(name, file)));
    return Stream.concat(PARTS.stream().map(name -> firstBlock(name, defaults)), services)
        .collect(Collectors.joining("", HEAD + whole(own), ""));
  }

  private static String read(String file) {
    return ServiceSpecs.read(LOADER.getResource(file));
  }

  private static String firstBlock(String name, List<String> defaults) {
    Pattern block = Pattern.compile("(?m)(^#.*\n)*^troupe\\." + name + " \\{\n(?s:.*?)^}\n");
    Stream<String> included = LOADER.resources("troupe-" + name + ".conf").map(ServiceSpecs::read);
    return Stream.concat(included, defaults.stream())
        .flatMap(file -> block.matcher(file).results())
        .map(found -> whole(found.group()))
        .findFirst()
        .orElseThrow();
  }

  private static String whole(String all) {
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
