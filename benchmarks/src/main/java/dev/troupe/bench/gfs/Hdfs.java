package dev.troupe.bench.gfs;

import dev.troupe.bench.launch.PeerLibraries;
import dev.troupe.bench.launch.Polling;
import dev.troupe.bench.launch.Sources;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** HDFS from Maven Central. Its client runs in this JVM, as ours does. */
public record Hdfs(String version, String serverClassPath, ClassLoader loader)
    implements FileSystems {

  /** As on the command line. */
  public static final String NAME = "hdfs";

  private static final Sources SOURCES = new Sources("/hdfs");
  private static final String CLIENT = "HdfsClient";
  private static final Duration PAUSE = Duration.ofMillis(250);

  /** Fetches it if necessary, and compiles its client into a subfolder of programs. */
  public static Hdfs prepare(Path programs, Consumer<String> progress)
      throws IOException, InterruptedException {
    String pom = SOURCES.text("servers.pom");
    String servers = PeerLibraries.classPath(pom, programs.resolve("hdfs-servers"), progress);
    Path folder = programs.resolve("hdfs-client");
    String libraries = PeerLibraries.classPath(SOURCES.text("client.pom"), folder, progress);
    String classPath = System.getProperty("java.class.path") + File.pathSeparator + libraries;
    List<URL> urls = new ArrayList<>();
    urls.add(SOURCES.compile(folder, classPath, CLIENT).toUri().toURL());
    for (String jar : libraries.split(File.pathSeparator, -1)) {
      urls.add(Path.of(jar).toUri().toURL());
    }
    return new Hdfs(
        PeerLibraries.version(pom),
        servers,
        new URLClassLoader(urls.toArray(URL[]::new), Hdfs.class.getClassLoader()));
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String setup() {
    return "a name node and three data nodes, without native libraries; SYNC_BLOCK and hsync, so"
        + " three replicas sync each file or group of records, and one name node its log;"
        + " local reads by its short-circuit reader in Java";
  }

  @Override
  public MeasuredFiles start(Path folder, int clients) throws IOException, InterruptedException {
    HdfsServers servers = new HdfsServers(serverClassPath, folder);
    try {
      servers.start();
      List<BlockingClient> all = new ArrayList<>();
      while (all.size() < 2 * clients) {
        all.add(connect(servers.address(), all.size() >= clients));
      }
      new Polling(HdfsServers.START_LIMIT, PAUSE)
          .until(
              "the servers of HDFS do not start",
              servers.processes(),
              () -> requireAll(all.get(0)));
      return new HdfsFiles(servers, all);
    } catch (IOException | InterruptedException | RuntimeException e) {
      servers.close();
      throw e;
    }
  }

  private BlockingClient connect(String address, boolean local) throws IOException {
    try {
      return loader
          .loadClass(CLIENT)
          .asSubclass(BlockingClient.class)
          .getConstructor(String.class, boolean.class)
          .newInstance(address, local);
    } catch (ReflectiveOperationException e) {
      throw new IOException("the client of HDFS does not start", e);
    }
  }

  private static void requireAll(BlockingClient client) throws IOException {
    if (client.servers() != MeasuredFiles.COPIES) {
      throw new IOException("a data node is missing");
    }
  }
}
