package dev.troupe.bench.gfs;

import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.PortRow;
import dev.troupe.bench.launch.Program;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A name node and three data nodes on loopback, each in a JVM like that of a node of ours. */
final class HdfsServers implements AutoCloseable {

  static final Duration START_LIMIT = Duration.ofMinutes(3);

  private static final String NAME_NODE = "org.apache.hadoop.hdfs.server.namenode.NameNode";
  private static final String DATA_NODE = "org.apache.hadoop.hdfs.server.datanode.DataNode";
  private static final String ANY_PORT = "127.0.0.1:0";

  /** Hadoop's own default logs each block, and each request to the audit log. */
  private static final String LOGGING =
      """
      log4j.rootLogger=WARN,out
      log4j.appender.out=org.apache.log4j.ConsoleAppender
      log4j.appender.out.layout=org.apache.log4j.SimpleLayout
      """;

  private final String classPath;
  private final Path folder;
  private final String address;
  private final List<Process> processes = new CopyOnWriteArrayList<>();
  private final AtExit end;

  HdfsServers(String classPath, Path folder) throws IOException {
    this.classPath = classPath + File.pathSeparator + folder.resolve("pages");
    this.folder = folder;
    this.address = "hdfs://127.0.0.1:" + PortRow.free(1);
    this.end = AtExit.of(() -> processes.forEach(one -> one.destroyForcibly().onExit().join()));
  }

  /** Starts them on an empty folder, and does not wait for them. */
  void start() throws IOException, InterruptedException {
    Folders.empty(folder);
    Files.writeString(folder.resolve("log4j.properties"), LOGGING);
    // The servers demand their web pages, which the jars on Maven Central lack.
    for (String pages : List.of("hdfs", "datanode", "static")) {
      Files.createDirectories(folder.resolve("pages/webapps").resolve(pages));
    }
    List<String> name =
        command(
            NAME_NODE,
            "dfs.namenode.name.dir=" + folder.resolve("name").toUri(),
            "dfs.namenode.http-address=" + ANY_PORT,
            // Otherwise a block gets fewer replicas while a data node is busier than the others.
            "dfs.namenode.redundancy.considerLoad=false");
    List<String> format = new ArrayList<>(name);
    format.add("-format");
    Program.run(format, START_LIMIT);
    launch("name", name);
    for (int node = 1; node <= MeasuredFiles.COPIES; node++) {
      launch(
          "data-" + node,
          command(
              DATA_NODE,
              "dfs.datanode.data.dir=" + folder.resolve("data-" + node).toUri(),
              "dfs.datanode.address=" + ANY_PORT,
              "dfs.datanode.ipc.address=" + ANY_PORT,
              "dfs.datanode.http.address=" + ANY_PORT,
              "dfs.block.local-path-access.user=" + System.getProperty("user.name"),
              "dfs.datanode.hostname=127.0.0.1"));
    }
  }

  private List<String> command(String main, String... settings) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xms1g", "-Xmx1g", "-XX:+UseSerialGC", "-XX:-UsePerfData"));
    if (System.getProperty("os.name").equals("Linux")) {
      command.add("-XX:+UseTransparentHugePages");
    }
    command.add("--add-opens=java.base/java.lang=ALL-UNNAMED");
    command.add("-Djava.io.tmpdir=" + folder);
    command.add("-Dlog4j.configuration=" + folder.resolve("log4j.properties").toUri());
    command.addAll(List.of("-cp", classPath, main, "-Dfs.defaultFS=" + address));
    command.add("-Dio.file.buffer.size=131072");
    for (String setting : settings) {
      command.add("-D" + setting);
    }
    return command;
  }

  private void launch(String name, List<String> command) throws IOException {
    processes.add(Program.logging(command, folder.resolve(name + ".log")).start());
  }

  /** The URI of the file system. */
  String address() {
    return address;
  }

  List<ProcessHandle> processes() {
    return processes.stream().map(Process::toHandle).toList();
  }

  @Override
  public void close() throws IOException {
    end.close();
  }
}
