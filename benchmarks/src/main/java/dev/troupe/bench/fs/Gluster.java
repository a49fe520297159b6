package dev.troupe.bench.fs;

import dev.troupe.bench.launch.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A volume of GlusterFS with three replicas and the default options, on loopback. */
final class Gluster {
  /** GlusterFS refuses bricks at 127.0.0.1. */
  private static final String HOST = "127.1.1.1";

  private static final String VOLUME = "bench";
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final Path folder;

  Gluster(Path folder) {
    this.folder = folder;
  }

  static String version() throws IOException, InterruptedException {
    if (!System.getProperty("user.name").equals("root")) {
      throw new IOException("GlusterFS runs only as root");
    }
    Path daemon = Program.find("glusterd", "install the package glusterfs-server");
    return Program.run(List.of(daemon.toString(), "--version"), LIMIT)
        .out()
        .lines()
        .findFirst()
        .orElse("");
  }

  void start() throws IOException, InterruptedException {
    Files.createDirectories(folder.resolve("logs"));
    String option = "--xlator-option=management.";
    Program.run(
        List.of(
            "glusterd",
            option + "working-directory=" + folder.resolve("state"),
            option + "run-directory=" + folder.resolve("run"),
            option + "logging-directory=" + folder.resolve("logs"),
            option + "glusterd-sockfile=" + folder.resolve("socket"),
            option + "transport.socket.bind-address=" + HOST,
            "--pid-file=" + folder.resolve("glusterd.pid"),
            log("glusterd")),
        LIMIT);
    volume("create", VOLUME, "replica", "3", brick(1), brick(2), brick(3), "force");
    volume("start", VOLUME);
  }

  void mount(Path at) throws IOException, InterruptedException {
    Files.createDirectory(at);
    Program.run(
        List.of(
            "glusterfs",
            "--volfile-server=" + HOST,
            "--volfile-id=" + VOLUME,
            "--pid-file=" + folder.resolve(at.getFileName() + ".pid"),
            log(at.getFileName().toString()),
            at.toString()),
        LIMIT);
  }

  /** The daemons leave their parents, but each has its pid file in the folder. */
  List<ProcessHandle> processes() {
    return ProcessHandle.allProcesses()
        .filter(process -> process.info().command().orElse("").contains("/gluster"))
        .filter(process -> process.info().commandLine().orElse("").contains(folder + "/"))
        .toList();
  }

  void close() {
    processes().forEach(ProcessHandle::destroyForcibly);
  }

  private void volume(String... words) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "gluster",
                "--mode=script",
                "--glusterd-sock=" + folder.resolve("socket"),
                log("cli"),
                "volume"));
    command.addAll(List.of(words));
    Program.run(command, LIMIT);
  }

  private String brick(int number) {
    return HOST + ":" + folder.resolve("brick-" + number);
  }

  private String log(String name) {
    return "--log-file=" + folder.resolve("logs/" + name + ".log");
  }
}
