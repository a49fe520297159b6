package dev.troupe.bench.profile;

import dev.troupe.bench.launch.PeerLibraries;
import dev.troupe.bench.launch.Program;
import dev.troupe.bench.launch.Sources;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The command of async-profiler. The jar's own launcher would cost a JVM for each call. */
record Asprof(Path program) {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Map<String, String> PLATFORMS =
      Map.of("Linux amd64", "linux-x64", "Linux aarch64", "linux-arm64");

  static Asprof fetch(Path folder, Consumer<String> progress)
      throws IOException, InterruptedException {
    String machine = System.getProperty("os.name") + " " + System.getProperty("os.arch");
    if (!PLATFORMS.containsKey(machine)) {
      throw new IOException("profiles need Linux on amd64 or aarch64, and this is " + machine);
    }
    String pom = new Sources("/profiler").text("profiler.pom");
    String jar = PeerLibraries.classPath(pom, folder, progress).split(File.pathSeparator, -1)[0];
    try (FileSystem zip = FileSystems.newFileSystem(Path.of(jar))) {
      String build =
          Files.readString(zip.getPath("libs/ap-version")).strip() + "-" + PLATFORMS.get(machine);
      unpack(
          zip.getPath("libs/libasyncProfiler-" + build + ".so"),
          folder.resolve("lib/libasyncProfiler.so"));
      return new Asprof(unpack(zip.getPath("libs/asprof-" + build), folder.resolve("bin/asprof")));
    }
  }

  private static Path unpack(Path entry, Path to) throws IOException {
    Files.createDirectories(to.getParent());
    Files.copy(entry, to, StandardCopyOption.REPLACE_EXISTING);
    return Files.setPosixFilePermissions(to, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  void start(ProcessHandle jvm) throws IOException, InterruptedException {
    run(jvm, "start", "-e", "cpu", "-i", "4ms", "-t");
  }

  /** Replaces the file with all samples so far, or leaves it as it is if that fails. */
  void save(ProcessHandle jvm, Path file, boolean stop) throws IOException, InterruptedException {
    Path draft = Path.of(file + ".new");
    try {
      run(jvm, stop ? "stop" : "dump", "-o", "collapsed", "-f", draft.toString());
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private void run(ProcessHandle jvm, String... words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of(words));
    command.add(Long.toString(jvm.pid()));
    Program.run(command, LIMIT);
  }
}
