package dev.troupe.bench.fs;

import dev.troupe.bench.launch.Program;
import dev.troupe.bench.work.StopWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Runs tar, git and rm on a checkout of generated files. */
final class SourceTree {
  private static final Duration LIMIT = Duration.ofMinutes(30);
  private static final int FILES_PER_FOLDER = 20;
  private static final int MAX_BYTES = 8192;

  private final Path archive;
  private final int files;

  /** Makes the archive in a local folder. */
  SourceTree(Path folder, int files) throws IOException, InterruptedException {
    this.files = files;
    archive = folder.resolve("tree.tar");
    Path tree = folder.resolve("tree");
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < files; i++) {
      int number = i / FILES_PER_FOLDER;
      Path parent =
          Files.createDirectories(tree.resolve("module-" + number / 10 + "/src/part-" + number));
      Pieces.write(parent.resolve("file-" + i), i, 1, 1 + random.nextInt(MAX_BYTES));
    }
    git(tree, "init -q --template=");
    git(tree, "add .");
    git(tree, "-c user.name=bench -c user.email=bench@localhost -c gc.auto=0 commit -qm tree");
    git(tree, "repack -adq");
    program("tar", "-cf", archive, "-C", tree, "--mtime=2020-01-01", ".");
  }

  void run(Turn turn) throws IOException, InterruptedException {
    Path tree = turn.directory("tree");
    time(turn, "tar -x", latencies -> program("tar", "-xf", archive, "-C", tree));
    requireClean(tree); // reads each file, and renews the index
    time(turn, "git status", latencies -> requireClean(tree));
    time(turn, "rm -r", latencies -> program("rm", "-r", tree));
    Turn.check(Files.notExists(tree), "removal", tree);
  }

  private void time(Turn turn, String name, StopWatch.Doing work)
      throws IOException, InterruptedException {
    turn.time(
        name,
        "file",
        latencies -> {
          work.run(latencies);
          return files;
        });
    program("sync", turn.target().here()); // no work pays for the one before
  }

  private static void requireClean(Path tree) throws IOException, InterruptedException {
    Turn.check(git(tree, "status --porcelain").isEmpty(), "status", tree);
  }

  private static String git(Path tree, String words) throws IOException, InterruptedException {
    return program(
        Stream.concat(Stream.of("git", "-C", tree.toString()), Stream.of(words.split(" ")))
            .toArray());
  }

  static String program(Object... words) throws IOException, InterruptedException {
    return Program.run(Stream.of(words).map(Object::toString).toList(), LIMIT).out();
  }
}
