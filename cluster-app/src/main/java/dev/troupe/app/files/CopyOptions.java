package dev.troupe.app.files;

import picocli.CommandLine.Option;

/** The options of {@code put} and {@code get}. */
public final class CopyOptions {
  static final int MAX_PARALLEL = 16;

  @Option(
      names = {"-f", "--force"},
      description = "Replace existing files.")
  public boolean force;

  @Option(
      names = {"-r", "-R", "--recursive"},
      description = "Include folders and their contents.")
  public boolean recursive;

  @Option(
      names = {"-T", "--no-target-directory"},
      description = "The target is the copy itself, even if it is an existing folder.")
  public boolean targetIsCopy;

  @Option(
      names = "--resume",
      description = "Skip files whose target has the same bytes. A target that differs needs -f.")
  public boolean resume;

  @Option(
      names = "--parallel",
      paramLabel = "N",
      description =
          "Most files to copy at once, 1 to " + MAX_PARALLEL + " (default: ${DEFAULT-VALUE}).")
  int parallel = 8;
}
