package dev.troupe.app.options;

import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** What copies, moves or computes names its sources first, and last its target. */
public final class SourcesAndTarget {

  private SourcesAndTarget() {}

  /**
   * The parser cannot look for two itself: options may stand between them.
   *
   * @throws ParameterException if there is only one
   */
  public static void check(CommandSpec spec, List<String> paths) {
    if (paths.size() < 2) {
      throw new ParameterException(
          spec.commandLine(),
          "only '" + paths.get(0) + "' is named; give the source and then the target");
    }
  }
}
