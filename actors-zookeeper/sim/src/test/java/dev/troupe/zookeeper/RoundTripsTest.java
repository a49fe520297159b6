package dev.troupe.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.NodeClock;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.SimulatedMember;
import dev.troupe.testkit.sim.RoundTrips;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.zookeeper.machine.ZooKeeperMachine;
import dev.troupe.zookeeper.protocol.Handshake;
import dev.troupe.zookeeper.protocol.Packet;
import dev.troupe.zookeeper.protocol.Peer;
import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Response;
import dev.troupe.zookeeper.server.Feed;
import dev.troupe.zookeeper.server.ServerSetup;
import dev.troupe.zookeeper.server.ZooKeeperServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The calls go to each member in turn, over connections that take no time. */
class RoundTripsTest {
  private static final Map<String, String> MEMBERS = Map.of("n1", "n1", "n2", "n2", "n3", "n3");

  private final ZooKeeperWorld world = new ZooKeeperWorld(1, "");

  @AfterEach
  void close() {
    world.close();
  }

  private final class Client implements Peer {
    private final List<Reply> replies = new ArrayList<>();
    private final SimNode member;
    private int xid;

    Client(SimNode member) {
      this.member = member;
      Handshake hello = new Handshake(0, 30_000, 0, new byte[Handshake.PASSWORD_BYTES]);
      await(new ZooKeeperServer.Connect(this, hello, List.of()));
    }

    void ask(Request request) {
      await(new ZooKeeperServer.Received(this, List.of(new Packet(++xid, request))));
    }

    private void await(ZooKeeperServer.Command command) {
      replies.clear();
      member.tell(command);
      world.sim.runUntil(() -> !replies.isEmpty(), Duration.ofSeconds(10));
      assertThat(replies.get(0).response()).isNotInstanceOf(Response.Failed.class);
    }

    @Override
    public void send(List<Reply> sent) {
      replies.addAll(sent);
    }

    @Override
    public void close() {}

    @Override
    public String address() {
      return "client:1";
    }
  }

  private record Clock(SimNodeContext node) implements NodeClock {
    @Override
    public long monotonicNanos() {
      return node.monotonicNanos().getAsLong();
    }

    @Override
    public long wallMillis() {
      return node.wallMillis().getAsLong();
    }
  }

  private static Behavior<ZooKeeperServer.Command> server(SimNodeContext node) {
    return Behaviors.setup(
        context -> {
          Feed feed = new Feed();
          GroupSpec spec =
              new GroupSpec(
                  ZooKeeperMember.GROUP,
                  node.nodeName(),
                  MEMBERS,
                  () -> new ZooKeeperMachine(feed.forNewMachine()));
          return ZooKeeperServer.create(
              new ServerSetup(
                  node.nodeName(),
                  ZooKeeperSettings.of(context.getSystem().settings().config()),
                  SimulatedMember.start(context, node, spec),
                  feed,
                  new Clock(node),
                  node.random(),
                  Integer.MAX_VALUE,
                  () -> false));
        });
  }

  @Test
  void znodes() {
    world.members.forEach(name -> world.sim.node(name, RoundTripsTest::server));
    world.sim.runFor(Duration.ofSeconds(2));
    List<Client> clients = world.sim.nodes().stream().map(Client::new).toList();
    RoundTrips trips = new RoundTrips(world.sim, "ZooKeeper");
    trips.countAtPort(
        "write",
        i ->
            clients
                .get(i % 3)
                .ask(Workload.create("/" + i, "a", Request.CreateMode.PERSISTENT, -1, false)));
    trips.countAtPort("read", i -> clients.get(i % 3).ask(new Request.GetData("/0", false)));
    trips.check();
  }
}
