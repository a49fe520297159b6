package dev.troupe.bench.everyday;

import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.work.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Runs the commands that move data on one line, on a tree of small files, and on a large file. */
final class CommandWorks {
  interface Timer {
    /** Runs and times one command of Troupe. */
    void time(Work work, long amount, List<String> words) throws IOException, InterruptedException;
  }

  private static final int MEGABYTES = 128;
  private static final int FILES_IN_FOLDER = 20;
  private static final List<String> SMALL =
      List.of(
          "status",
          "kv put key value",
          "kv get key",
          "zk create /znode value",
          "zk get /znode",
          "gfs ls /",
          "fs ls /",
          "mr list",
          "gfs fsck");

  private final Path folder;
  private final Timer timer;
  private final Random random = new Random(1);

  CommandWorks(Path folder, Timer timer) {
    this.folder = folder;
    this.timer = timer;
  }

  /** Fails if a copy differs from its original. */
  void run(int files) throws IOException, InterruptedException {
    for (String command : SMALL) {
      timer.time(new Work(command, "command"), 1, List.of(command.split(" ", -1)));
    }
    Path tree = folder.resolve("tree");
    for (int i = 0; i < files; i++) {
      write(tree.resolve("folder-" + i / FILES_IN_FOLDER + "/file-" + i), smallSize());
    }
    write(folder.resolve("large/file"), MEGABYTES * 1_000_000);
    for (String system : List.of("gfs", "fs")) {
      copy(system, "tree", "file", files);
      copy(system, "large", "MB", MEGABYTES);
    }
  }

  /** Half are below 2 KB, and one in a hundred is above 37 KB. */
  private int smallSize() {
    return (int) Math.exp(random.nextGaussian(7.5, 1.3));
  }

  private void write(Path file, int size) throws IOException {
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    Files.createDirectories(file.getParent());
    Files.write(file, bytes);
  }

  private void copy(String system, String input, String unit, long amount)
      throws IOException, InterruptedException {
    String only = "--only=" + (system.equals("fs") ? "frangipani" : system);
    Path original = folder.resolve(input);
    Path backup = folder.resolve("backup");
    Path copy = folder.resolve("copy");
    List<List<String>> commands =
        List.of(
            List.of(system, "put", "-r", original.toString(), "/put"),
            List.of("backup", only, backup.toString()),
            List.of("restore", only, "--path=/put", "--to=/restored", backup.toString()),
            List.of(system, "get", "-r", "/restored", copy.toString()),
            List.of(system, "rm", "-r", "/put", "/restored"));
    for (List<String> words : commands) {
      String verb = words.get(words.get(0).equals(system) ? 1 : 0);
      timer.time(new Work(system + " " + verb + ", " + input, unit), amount, words);
    }
    requireEqual(original, copy);
    Folders.delete(backup);
    Folders.delete(copy);
  }

  private static void requireEqual(Path original, Path copy) throws IOException {
    try (Stream<Path> all = Files.walk(original)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        if (Files.mismatch(file, copy.resolve(original.relativize(file))) >= 0) {
          throw new IOException("the copy of " + file + " differs");
        }
      }
    }
  }
}
