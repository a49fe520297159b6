package dev.troupe.zookeeper;

import static dev.troupe.testing.TimeFactor.dilated;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.raft.Raft;
import dev.troupe.zookeeper.port.ZooKeeperPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/** Members in this JVM, with real sockets and disks. */
public final class TestEnsemble implements AutoCloseable {
  public static final Duration LIMIT = dilated(Duration.ofSeconds(60));

  private final List<ActorSystem<?>> systems = new ArrayList<>();
  private final List<ZooKeeperMember> members = new ArrayList<>();
  private final List<ZooKeeperPort> ports = new ArrayList<>();
  private final List<ZooKeeper> clients = new CopyOnWriteArrayList<>();

  /** Starts so many members, with these lines below {@code troupe.zookeeper}. */
  public TestEnsemble(Path folder, int size, String settings) throws IOException {
    this(folder, size, settings, "");
  }

  /** The same with further lines, whose keys are whole. */
  public TestEnsemble(Path folder, int size, String settings, String others) throws IOException {
    Map<String, String> addresses = new TreeMap<>();
    for (int i = 0; i < size; i++) {
      Config own =
          ConfigFactory.parseMap(Map.of("troupe.journal.dir", folder.resolve(name(i)).toString()))
              .withFallback(
                  ConfigFactory.parseString(
                      """
                      include "troupe-embedded"
                      pekko.remote.artery.canonical.port = 0
                      troupe.journal { segment-bytes = 8 MiB, reserve-bytes = 0 }
                      troupe.zookeeper { %s }
                      %s
                      """
                          .formatted(settings, others)));
      systems.add(ActorSystem.create(Behaviors.empty(), "test", ConfigFactory.load(own)));
      addresses.put(name(i), systems.get(i).address().toString());
    }
    for (int i = 0; i < size; i++) {
      members.add(ZooKeeperMember.start(systems.get(i), name(i), addresses));
      ports.add(ZooKeeperPort.bind(members.get(i), "127.0.0.1", 0));
    }
    for (ActorSystem<?> system : systems) {
      Raft.get(system).whenServing(ZooKeeperMember.GROUP, LIMIT).toCompletableFuture().join();
    }
  }

  private static String name(int member) {
    return "n" + (member + 1);
  }

  public ActorSystem<?> system(int member) {
    return systems.get(member);
  }

  public ZooKeeperMember member(int member) {
    return members.get(member);
  }

  public int port(int member) {
    return ports.get(member).port();
  }

  public String address(int member) {
    return "127.0.0.1:" + port(member);
  }

  /** The connect string of all members. */
  public String addresses() {
    return ports.stream().map(one -> "127.0.0.1:" + one.port()).collect(Collectors.joining(","));
  }

  /** A connected client of one member, which is closed with the ensemble. */
  public ZooKeeper client(int member) throws Exception {
    return client(address(member), 30_000);
  }

  public ZooKeeper client(String connectString, int timeoutMillis) throws Exception {
    CompletableFuture<Void> connected = new CompletableFuture<>();
    ZooKeeper client =
        new ZooKeeper(
            connectString,
            timeoutMillis,
            event -> {
              if (event.getState() == Watcher.Event.KeeperState.SyncConnected) {
                connected.complete(null);
              }
            });
    clients.add(client);
    connected.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    return client;
  }

  /** Stops a member and its port. */
  public void stop(int member) {
    ports.get(member).close();
    systems.get(member).terminate();
    systems.get(member).getWhenTerminated().toCompletableFuture().join();
  }

  @Override
  public void close() {
    // Each close takes a tenth of a second in the client.
    clients.stream()
        .map(client -> CompletableFuture.runAsync(() -> close(client)))
        .toList()
        .forEach(CompletableFuture::join);
    ports.forEach(ZooKeeperPort::close);
    systems.forEach(ActorSystem::terminate);
    systems.forEach(system -> system.getWhenTerminated().toCompletableFuture().join());
  }

  private static void close(ZooKeeper client) {
    try {
      client.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
