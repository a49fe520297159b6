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
          "members",
          "shards",
          "chains",
          "users list",
          "kv put key value",
          "kv get key",
          "zk create /znode value",
          "zk get /znode",
          "gfs ls /",
          "fs ls /",
          "mr list",
          "gfs fsck",
          "vm list",
          "sql VALUES(1)");

  private final Path folder;
  private final Timer timer;
  private final Random random = new Random(1);

  CommandWorks(Path folder, Timer timer) {
    this.folder = folder;
    this.timer = timer;
  }

  /** Needs nodes with all roles. */
  void small() throws IOException, InterruptedException {
    for (String command : SMALL) {
      time(command, command);
    }
    Path rows = Files.writeString(folder.resolve("rows.csv"), "id,name\n1,a\n2,b\n");
    timer.time(
        new Work("gfs put", "command"), 1, List.of("gfs", "put", rows.toString(), "/rows.csv"));
    time("mr convert", "mr convert /rows.csv /rows");
    time("table describe", "table describe /rows");
    time("table delete", "table delete --where id=1 /rows");
  }

  private void time(String name, String command) throws IOException, InterruptedException {
    timer.time(new Work(name, "command"), 1, List.of(command.split(" ", -1)));
  }

  /** Fails if a copy differs from its original. */
  void copies(int files) throws IOException, InterruptedException {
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
