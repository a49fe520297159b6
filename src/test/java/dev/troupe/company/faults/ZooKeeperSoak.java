package dev.troupe.company.faults;

import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.CreateMode.PERSISTENT_SEQUENTIAL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.Await;
import dev.troupe.zookeeper.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** ZooKeeper's service on real processes that are killed, frozen and out of room. */
@Tag("soak")
@Timeout(900)
@Tag("zookeeper")
@Tag("processes")
@Tag("root")
class ZooKeeperSoak {
  private static final String SETTINGS =
      """
      troupe.node.roles = [store, zookeeper]
      troupe.zookeeper.max-session-timeout = 5 minutes
      troupe.raft.snapshot { log-bytes = 1 MiB, keep-bytes = 64 KiB }
      troupe.journal {
        segment-bytes = 8 MiB
        write-buffer-bytes = 4 MiB
        min-free-bytes = 24 MiB
        reserve-bytes = 8 MiB
      }
      """;
  private static final int SESSIONS = 10_000;
  private static final int STORM_TIMEOUT = 40_000;

  @TempDir Path folder;
  private final List<String> acknowledged = new CopyOnWriteArrayList<>();
  private final AtomicBoolean writing = new AtomicBoolean(true);
  private final List<AutoCloseable> open = new ArrayList<>();

  @AfterEach
  void closeAll() throws Exception {
    writing.set(false);
    while (!open.isEmpty()) {
      open.remove(open.size() - 1).close();
    }
  }

  private <T extends AutoCloseable> T keep(T resource) {
    open.add(resource);
    return resource;
  }

  private static int port(Trio trio, int node) {
    Await.eventually(
        "its port", Trio.LIMIT, () -> trio.status(node).at("/ports/zookeeper").asInt() > 0);
    return trio.status(node).at("/ports/zookeeper").asInt();
  }

  private static int leader(Trio trio) {
    int[] found = {-1};
    Await.eventually(
        "ZooKeeper's group has a leader whom all follow",
        Trio.LIMIT,
        () -> {
          List<String> named =
              Trio.ALL.stream()
                  .map(i -> trio.status(i).at("/services/zookeeper/leader").asText(""))
                  .distinct()
                  .toList();
          found[0] = named.size() == 1 ? List.of("n1", "n2", "n3").indexOf(named.get(0)) : -1;
          return found[0] >= 0;
        });
    return found[0];
  }

  /** A client of all nodes, with an ephemeral, that writes until the test ends. */
  private ZooKeeper writer(Trio trio, int timeoutMillis) throws Exception {
    leader(trio);
    String all =
        Trio.ALL.stream().map(i -> "127.0.0.1:" + port(trio, i)).collect(Collectors.joining(","));
    ZooKeeper client = keep(new ZooKeeper(all, timeoutMillis, event -> {}));
    client.create("/items", null, OPEN_ACL_UNSAFE, PERSISTENT);
    client.create("/alive", null, OPEN_ACL_UNSAFE, EPHEMERAL);
    return client;
  }

  private CompletableFuture<Void> write(ZooKeeper client) {
    return CompletableFuture.runAsync(
        () -> {
          while (writing.get()) {
            try {
              acknowledged.add(
                  client.create("/items/", new byte[1000], OPEN_ACL_UNSAFE, PERSISTENT_SEQUENTIAL));
            } catch (KeeperException.ConnectionLossException unknown) {
              // The next write waits for the next connection.
            } catch (KeeperException.QuotaExceededException full) {
              // The disks are short of room.
            } catch (KeeperException | InterruptedException e) {
              throw new AssertionError(e);
            }
            Await.pause(Duration.ofMillis(5));
          }
        });
  }

  private void awaitMoreWrites(CompletableFuture<Void> load) {
    int wanted = acknowledged.size() + 500;
    Await.eventually(
        "writes go on", Trio.LIMIT, () -> load.isDone() || acknowledged.size() >= wanted);
    assertThat(load).isNotDone();
  }

  private void assertNothingLost(Trio trio, ZooKeeper writer, CompletableFuture<Void> load)
      throws Exception {
    writing.set(false);
    load.get();
    assertThat(acknowledged).isSorted().doesNotHaveDuplicates();
    leader(trio);
    for (int node : Trio.ALL) {
      ZooKeeper reader = keep(new ZooKeeper("127.0.0.1:" + port(trio, node), 60_000, event -> {}));
      assertThat(
              reader.getChildren("/items", false).stream()
                  .map(name -> "/items/" + name)
                  .collect(Collectors.toSet())
                  .containsAll(acknowledged))
          .as("n%d has all acknowledged znodes", node + 1)
          .isTrue();
      assertThat(reader.exists("/alive", false).getEphemeralOwner())
          .isEqualTo(writer.getSessionId());
    }
  }

  @Test
  void writesAndSessionsOutliveKilledAndFrozenNodes() throws Exception {
    Trio trio = keep(new Trio(folder).with(SETTINGS).startAll());
    ZooKeeper writer = writer(trio, 60_000);
    CompletableFuture<Void> load = write(writer);
    for (int node : Trio.ALL) { // one of them leads, and one has the client
      awaitMoreWrites(load);
      trio.process(node).kill9();
      awaitMoreWrites(load);
      trio.start(node);
      leader(trio);
    }
    int frozen = leader(trio);
    trio.process(frozen).sigstop();
    awaitMoreWrites(load);
    trio.process(frozen).sigcont();
    awaitMoreWrites(load);
    Trio.ALL.forEach(node -> trio.process(node).kill9());
    Trio.ALL.forEach(trio::start);
    awaitMoreWrites(load);
    assertNothingLost(trio, writer, load);
    SoakReport.write("zookeeper-kills", acknowledged.size() + " acknowledged creates, none lost\n");
  }

  @Test
  void fullDisksStopWritesUntilTheyHaveRoomAgain() throws Exception {
    SmallDisks disks = keep(SmallDisks.mount(folder, 160));
    Trio nodes = new Trio(folder).with(SETTINGS);
    Trio.ALL.forEach(node -> nodes.dataOf(node, disks.of(node).resolve("data")));
    Trio trio = keep(nodes.startAll());
    ZooKeeper writer = writer(trio, 120_000);
    CompletableFuture<Void> load = write(writer);
    awaitMoreWrites(load);
    for (int node : Trio.ALL) {
      disks.fill(node, "filler", 12 << 20);
    }
    Await.eventually("the client is told", Trio.LIMIT, () -> !writer.getState().isConnected());
    for (int node : Trio.ALL) {
      trio.checkAlive(node);
      disks.delete(node, "filler");
    }
    awaitMoreWrites(load);
    assertNothingLost(trio, writer, load);
  }

  @Test
  void tenThousandSessionsOfADeadLeaderMoveWithTheirWatches() throws Exception {
    OpenFiles.assumeAtLeast(SESSIONS + 2_000);
    Trio trio = keep(new Trio(folder).with(SETTINGS).startAll());
    int leader = leader(trio);
    int[] others = {port(trio, (leader + 1) % 3), port(trio, (leader + 2) % 3)};
    List<RawClient> clients = new ArrayList<>();
    open.add(() -> closeAll(clients));
    List<RawClient.Granted> sessions = openSessions(port(trio, leader), clients);

    long killed = System.nanoTime();
    trio.process(leader).kill9();
    closeAll(clients);
    for (RawClient.Granted session : sessions) {
      RawClient client = new RawClient(others[clients.size() % 2]);
      clients.add(client.hello(0, STORM_TIMEOUT, session.session(), session.password()));
      send(client, OpCode.setWatches, new SetWatches(0, null, List.of("/go"), null));
    }
    for (int i = 0; i < SESSIONS; i++) {
      assertThat(clients.get(i).granted().session()).isEqualTo(sessions.get(i).session());
      assertThat(clients.get(i).next().error()).isZero();
    }
    double seconds = (System.nanoTime() - killed) / 1e9;

    ZooKeeper watcher = keep(new ZooKeeper("127.0.0.1:" + others[0], 60_000, event -> {}));
    assertThat(watcher.getAllChildrenNumber("/")).isGreaterThan(SESSIONS);
    watcher.create("/go", null, OPEN_ACL_UNSAFE, PERSISTENT);
    for (RawClient client : clients) {
      client.ping();
    }
    for (RawClient client : clients) {
      int first = client.next().xid();
      assertThat(List.of(first, client.next().xid())).containsExactlyInAnyOrder(-1, -2);
    }
    closeAll(clients);
    Await.eventually(
        "abandoned sessions end", Trio.LIMIT, () -> watcher.getChildren("/", false).size() == 2);
    SoakReport.write(
        "zookeeper-storm",
        "%,d sessions and watches had moved %.1f s after the kill; none expired%n"
            .formatted(SESSIONS, seconds));
  }

  /** Each has an ephemeral and a watch. */
  private static List<RawClient.Granted> openSessions(int port, List<RawClient> clients)
      throws IOException {
    for (int i = 0; i < SESSIONS; i++) {
      RawClient client = new RawClient(port);
      clients.add(client.hello(0, STORM_TIMEOUT, 0, null));
      send(client, OpCode.create, new CreateRequest("/s" + i, null, OPEN_ACL_UNSAFE, 1));
      send(client, OpCode.exists, new ExistsRequest("/go", true));
    }
    List<RawClient.Granted> sessions = new ArrayList<>();
    for (RawClient client : clients) {
      sessions.add(client.granted());
      assertThat(List.of(client.next().error(), client.next().error())).containsExactly(0, -101);
    }
    return sessions;
  }

  private static void send(RawClient client, int type, org.apache.jute.Record body)
      throws IOException {
    client.send(RawClient.request(1, type, RawClient.jute(body)));
  }

  private static void closeAll(List<RawClient> clients) throws IOException {
    for (RawClient client : clients) {
      client.close();
    }
    clients.clear();
  }
}
