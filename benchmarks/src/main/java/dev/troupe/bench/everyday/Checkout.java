package dev.troupe.bench.everyday;

import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.launch.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A checkout of Troupe, by its name in tables and its script. */
public record Checkout(String name, Path launcher) {

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String SCRIPT = "troupe";

  /**
   * Finds another checkout, or makes one of a release or commit of this one. Its script builds it
   * when it first runs.
   *
   * @param kept the folder in which checkouts stay for the next run
   */
  public Checkout other(String commitOrFolder, Path kept) throws IOException, InterruptedException {
    Path given = Path.of(commitOrFolder, SCRIPT).toAbsolutePath();
    if (Files.isRegularFile(given)) {
      return new Checkout(commitOrFolder, given);
    }
    String named = commitOrFolder;
    if (named.matches("\\d+\\.\\d+")) {
      Path table = launcher.resolveSibling("scripts/release-commit");
      named = Program.run(List.of(table.toString(), named), LIMIT).out().strip();
    }
    String commit =
        git(launcher.getParent(), "rev-parse", "--verify", "--end-of-options", named + "^{commit}");
    Path folder = kept.resolve(commit);
    if (!Files.exists(folder)) {
      Path draft = kept.resolve(commit + ".part");
      Folders.empty(draft);
      git(draft, "clone", "--shared", "--no-checkout", launcher.getParent().toString(), ".");
      git(draft, "checkout", "--detach", commit);
      Files.move(draft, folder);
    }
    return new Checkout(commitOrFolder, folder.resolve(SCRIPT));
  }

  private static String git(Path folder, String... words) throws IOException, InterruptedException {
    return Program.run(
            Stream.concat(Stream.of("git", "-C", folder.toString()), Stream.of(words)).toList(),
            LIMIT)
        .out()
        .strip();
  }
}
