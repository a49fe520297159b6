package dev.troupe.app.cli;

import java.util.Optional;
import picocli.CommandLine.Option;

/** How the JVMs of nodes are run. */
final class JavaOptions {

  @Option(
      names = "--java-options",
      paramLabel = "OPTIONS",
      description =
          "Options for the nodes' JVMs, in place of the default (default: the folder's last "
              + "value, at first SerialGC and a heap of up to 1 GiB, by the machine's memory).")
  private String text;

  /** What was given, if anything was. */
  Optional<String> given() {
    return Optional.ofNullable(text);
  }
}
