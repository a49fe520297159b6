package dev.troupe.replicated;

import dev.troupe.journal.TroupeJournal;
import dev.troupe.journal.disk.KeptSettings;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftClock;
import dev.troupe.replicated.machine.RocksMachine;
import dev.troupe.replicated.protocol.Transport;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;

/**
 * All that enters a {@link ReplicatedGroup} from outside, so that a simulation can play it.
 *
 * @param random safe for all threads
 * @param member starts this node's member and returns its client; empty on a node without one
 */
@InternalApi
public record GroupSetup(
    ReplicatedSettings settings,
    RaftClock clock,
    RandomGenerator random,
    Transport transport,
    Optional<Supplier<GroupClient>> member) {

  /** The machine's clocks, Pekko's remoting, and the state on disk. */
  public static GroupSetup of(ActorSystem<?> system, ReplicatedSettings settings) {
    return of(system, settings, spec -> Raft.get(system).start(spec));
  }

  /** Returns a copy with another way to start the member. */
  public static GroupSetup of(
      ActorSystem<?> system, ReplicatedSettings settings, Function<GroupSpec, GroupClient> start) {
    return new GroupSetup(
        settings,
        RaftClock.system(),
        new SecureRandom(),
        Transport.of(system),
        settings
            .self()
            .map(
                self ->
                    () ->
                        new RealMember(
                            start.apply(spec(system, settings, self)), Raft.get(system))));
  }

  private static GroupSpec spec(ActorSystem<?> system, ReplicatedSettings settings, String self) {
    TroupeJournal.get(system); // a damaged or locked folder ends the start with its message
    KeptSettings.of(system.settings().config())
        .require("troupe.replicated.group", settings.group());
    GroupSpec spec = new GroupSpec(settings.group(), self, settings.members(), RocksMachine::new);
    return spec.withJoins(settings.joins()).withDiskMachine();
  }

  /** From where to count requests, so that an answer to an earlier process fits none. */
  long firstId() {
    return random.nextLong() >>> 1;
  }
}
