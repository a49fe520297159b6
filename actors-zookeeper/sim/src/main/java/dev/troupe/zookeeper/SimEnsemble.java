package dev.troupe.zookeeper;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.net.NodeClock;
import dev.troupe.raft.Call;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.SimulatedMember;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.zookeeper.server.Feed;
import dev.troupe.zookeeper.server.ServerSetup;
import dev.troupe.zookeeper.server.ZooKeeperServer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The members on their simulated nodes, and the judges that look at all of them. A member's server
 * is its node's root actor, so that whatever it throws ends the run.
 */
final class SimEnsemble {
  final ZooKeeperWorld world;
  final Timeline timeline;
  final SessionJudge sessions;
  final LogJudge log;

  /** The connections that a running member knows of and has not closed. */
  final Set<SimLink> accepted = new LinkedHashSet<>();

  private final Map<String, Feed> feeds = new HashMap<>();
  private final Map<String, Long> clockReadAt = new HashMap<>();

  SimEnsemble(ZooKeeperWorld world) {
    this.world = world;
    this.timeline = new Timeline(world);
    this.sessions = new SessionJudge(world);
    this.log = new LogJudge(world, timeline, sessions);
    for (String member : world.members) {
      world.sim.node(member, node -> Behaviors.<ZooKeeperServer.Command>setup(c -> start(c, node)));
    }
  }

  private Behavior<ZooKeeperServer.Command> start(ActorContext<?> context, SimNodeContext node) {
    String member = node.nodeName();
    Feed feed = new Feed();
    feeds.put(member, feed);
    GroupSpec spec =
        new GroupSpec(
            ZooKeeperMember.GROUP,
            member,
            world.members.stream().collect(Collectors.toMap(name -> name, name -> name)),
            () -> new JudgedMachine(this, member, feed.forNewMachine()));
    GroupClient group = watched(SimulatedMember.start(context, node, spec));
    ZooKeeperSettings settings = settings(context.getSystem().settings().config());
    return ZooKeeperServer.create(
        new ServerSetup(
            member,
            settings,
            group,
            feed,
            clock(node),
            node.random(),
            world.pieceBytes,
            () -> false));
  }

  private ZooKeeperSettings settings(Config config) {
    String reads = world.linearizableReads ? "linearizable" : "local";
    return ZooKeeperSettings.of(
        config.withValue("troupe.zookeeper.reads", ConfigValueFactory.fromAnyRef(reads)));
  }

  private GroupClient watched(GroupClient real) {
    return new GroupClient() {
      @Override
      public String group() {
        return real.group();
      }

      @Override
      public void submit(List<? extends Call> calls) {
        calls.forEach(call -> log.proposed(call.payload()));
        real.submit(calls);
      }
    };
  }

  private NodeClock clock(SimNodeContext node) {
    return new NodeClock() {
      @Override
      public long monotonicNanos() {
        clockReadAt.put(node.nodeName(), world.now());
        return node.monotonicNanos().getAsLong();
      }

      @Override
      public long wallMillis() {
        return node.wallMillis().getAsLong();
      }
    };
  }

  /** When a member's server last read its clock. It may have stood still since. */
  long clockReadAt(String member) {
    return clockReadAt.get(member);
  }

  boolean allHaveTheNewestTree() {
    return feeds.values().stream().allMatch(feed -> feed.newest().zxid() == timeline.newest().zxid);
  }
}
