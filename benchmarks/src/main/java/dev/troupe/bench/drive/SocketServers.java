package dev.troupe.bench.drive;

import dev.troupe.bench.launch.Polling;
import dev.troupe.bench.peer.Client;
import dev.troupe.bench.peer.Peer;
import dev.troupe.bench.peer.ReplicaPlace;
import dev.troupe.bench.wire.Frames;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Three server JVMs on loopback. */
final class SocketServers implements Servers {

  private static final Duration LEADER_LIMIT = Duration.ofSeconds(60);
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Peer peer;
  private final Path folder;
  private final List<ServerProcess> servers;
  private final List<Client> clients = new ArrayList<>();

  SocketServers(Peer peer, Path folder) throws IOException {
    this.peer = peer;
    this.folder = folder;
    List<String> arguments = List.of("server", "--peer", peer.name());
    this.servers =
        ServerProcess.startThree(folder, JavaCommand.HEAP_MEGABYTES, List.of(), arguments);
  }

  @Override
  public Link leader() throws IOException, InterruptedException {
    return new Polling(LEADER_LIMIT, PAUSE)
        .first("nobody leads; logs are in " + folder, this::leading);
  }

  private Optional<Link> leading() throws IOException, InterruptedException {
    for (ServerProcess server : servers) {
      Link link = SocketLink.to(server.frontPort(), PATIENCE);
      if (leads(link)) {
        return Optional.of(byOwnClient(server.place(), link));
      }
      link.close();
    }
    return Optional.empty();
  }

  private Link byOwnClient(ReplicaPlace leader, Link byFront)
      throws IOException, InterruptedException {
    Optional<Client> own = peer.connect(leader);
    if (own.isEmpty()) {
      return byFront;
    }
    byFront.close();
    clients.add(own.get());
    return new DirectLink(own.get(), PATIENCE);
  }

  private static boolean leads(Link link) throws IOException {
    link.put(Frames.LEADS, 0, new byte[0]);
    link.flush();
    link.awaitNext();
    return link.payload()[0] == 1;
  }

  @Override
  public List<ProcessHandle> processes() {
    return servers.stream().map(ServerProcess::handle).toList();
  }

  @Override
  public void close() {
    clients.forEach(SocketServers::end);
    ServerProcess.closeAll(servers);
  }

  private static void end(Client client) {
    try {
      client.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      System.err.println("a client did not end well: " + e);
    }
  }
}
