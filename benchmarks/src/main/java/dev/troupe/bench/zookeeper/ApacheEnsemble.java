package dev.troupe.bench.zookeeper;

import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.drive.ServerProcess;
import dev.troupe.bench.launch.PortRow;
import dev.troupe.bench.peer.ReplicaPlace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.common.X509Exception;

/** Three of Apache's servers, as {@code bench raft --peer zookeeper} starts them. */
final class ApacheEnsemble implements Ensemble {
  private static final int PORTS_EACH = 1 + ReplicaPlace.SPARE_PORTS;

  /** Our nodes have it on Linux. */
  private static final List<String> OPTIONS =
      List.of("-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UseTransparentHugePages");

  private final Path folder;
  private final Map<Integer, ServerProcess> servers = new ConcurrentSkipListMap<>();
  private List<Integer> ports = List.of();

  ApacheEnsemble(Path folder) {
    this.folder = folder;
  }

  @Override
  public String name() {
    return "zookeeper";
  }

  @Override
  public void start() throws IOException {
    if (ports.isEmpty()) {
      Folders.empty(folder);
      int first = PortRow.free(SERVERS * PORTS_EACH);
      ports = IntStream.range(0, SERVERS).mapToObj(i -> first + i * PORTS_EACH).toList();
    }
    List<ServerProcess> started = new ArrayList<>();
    for (int i = 0; i < SERVERS; i++) {
      if (!servers.containsKey(i) || !servers.get(i).handle().isAlive()) {
        ReplicaPlace place = new ReplicaPlace(i, ports, folder.resolve(ReplicaPlace.name(i)));
        List<String> arguments = List.of("server", "--peer", name());
        servers.put(i, ServerProcess.startDetached(place, OPTIONS, arguments));
        started.add(servers.get(i));
      }
    }
    for (ServerProcess server : started) {
      server.awaitReady();
    }
  }

  @Override
  public List<Server> serving() throws IOException {
    List<Server> serving = new ArrayList<>();
    for (int i = 0; i < SERVERS; i++) {
      int port = ports.get(i) + ReplicaPlace.SPARE_PORTS;
      String said = srvr(port);
      if (said.contains("Mode: ")) {
        serving.add(new Server(port, servers.get(i).handle(), said.contains("Mode: leader")));
      }
    }
    return serving;
  }

  private static String srvr(int port) throws IOException {
    try {
      return FourLetterWordMain.send4LetterWord("127.0.0.1", port, "srvr");
    } catch (X509Exception.SSLContextException e) {
      throw new IOException(e);
    }
  }

  @Override
  public void close() {
    ServerProcess.closeAll(servers.values());
  }
}
