package dev.troupe.replicated.sim;

import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.SimulatedMember;
import dev.troupe.replicated.GroupSetup;
import dev.troupe.replicated.ReplicatedGroup;
import dev.troupe.replicated.ReplicatedSettings;
import dev.troupe.testkit.sim.SimNodeContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The group of the replicated journal in one simulation. */
public final class SimulatedGroup {
  /** The nodes that have a member; any other is a client. */
  public static final List<String> MEMBERS = List.of("n1", "n2", "n3");

  /** What the nodes' configuration needs; times and sizes are small, so that much happens. */
  public static final String SETTINGS =
      SimulatedMember.SETTINGS
          + """
          troupe.kryo.modules.sim = "dev.troupe.replicated.sim.SimTransports"
          troupe.raft {
            heartbeat-interval = 50 ms
            election-timeout-min = 150 ms
            election-timeout-max = 300 ms
            client { request-timeout = 400 ms, retry-interval = 150 ms }
            storage.max-backoff = 1 s
            membership.founding-wait = forever
            read.max-clock-drift = 0.25
            snapshot { log-bytes = 24 KiB, keep-bytes = 2 KiB, chunk-bytes = 8000 }
          }
          troupe.replicated {
            operation-timeout = 2 s
            member-timeout = 250 ms
            check-interval = 100 ms
            part-bytes = 400
            journal.replay-batch = 8
            lease { heartbeat-timeout = 600 ms, heartbeat-interval = 150 ms, lease-operation-timeout = 1 s }
          }
          """;

  private final SimTransports transports = new SimTransports();

  /** In each incarnation of each node. */
  public void start(ActorContext<?> root, SimNodeContext world) {
    ReplicatedGroup.start(root.getSystem(), setup(root, world));
  }

  private GroupSetup setup(ActorContext<?> context, SimNodeContext world) {
    Map<String, String> members =
        MEMBERS.stream().collect(Collectors.toMap(name -> name, name -> name));
    Optional<String> self = Optional.of(world.nodeName()).filter(MEMBERS::contains);
    ReplicatedSettings settings =
        ReplicatedSettings.of(context.getSystem()).withMembers(self, members, false);
    return new GroupSetup(
        settings,
        SimulatedMember.clock(world),
        world.random(),
        transports.of(world),
        self.map(name -> new GroupSpec(settings.group(), name, members, HeapMachine::new))
            .map(spec -> () -> SimulatedMember.start(context, world, spec)));
  }
}
