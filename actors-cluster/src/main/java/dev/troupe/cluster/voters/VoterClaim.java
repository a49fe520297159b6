package dev.troupe.cluster.voters;

import dev.troupe.cluster.ClusterSettings;
import dev.troupe.cluster.voters.VoterProtocol.Ask;
import dev.troupe.cluster.voters.VoterProtocol.Report;
import dev.troupe.raft.transport.MemberGate;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the {@link ClaimRules}, and keeps the node's members silent until it holds its name.
 */
final class VoterClaim {
  private static final Logger LOG = LoggerFactory.getLogger(VoterClaim.class);
  private static final Duration WARN_EVERY = Duration.ofSeconds(10);

  private final ActorSystem<?> system;
  private final String name;
  private final String address;
  private final ClaimRules rules;
  private final Predicate<KnownVoters> keep;
  private final Streaks waiting = new Streaks(WARN_EVERY);
  private final AtomicReference<String> namesake = new AtomicReference<>();
  private volatile List<Report> last = List.of();
  private boolean lost;

  VoterClaim(ActorSystem<?> system, ClusterSettings settings, Predicate<KnownVoters> keep) {
    this.system = system;
    this.name = settings.name();
    this.address = system.address().toString();
    this.rules = new ClaimRules(settings.isNamedAt(system));
    this.keep = keep;
    if (!opensGate(settings.known())) {
      LOG.info(
          "the voter {} was at {}, and serves at {} once its former process is gone",
          name,
          settings.known().voters().get(name),
          address);
    }
  }

  void on(Ask ask) {
    if (ask.name().equals(name) && !ask.from().equals(address)) {
      namesake.set(ask.from());
    }
  }

  /** Adds the nodes that the claim depends on to those that a round asks anyway. */
  Set<String> whomToAsk(Report own, Set<String> usual) {
    Set<String> all = new HashSet<>(own.isMoving() ? rules.whomToAsk(own, last) : usual);
    Optional.ofNullable(namesake.getAndSet(null)).ifPresent(all::add);
    return all;
  }

  /** Returns the next view, or nothing once the name is lost. Call it from one thread at a time. */
  Optional<KnownVoters> conclude(KnownVoters known, Survey survey, Set<String> plain) {
    if (lost) {
      return Optional.empty();
    }
    last = survey.reports();
    ClaimRules.Claim claim = rules.decide(known, survey, plain);
    if (claim instanceof ClaimRules.Loses loses) {
      stop(loses.why());
      return Optional.empty();
    } else if (claim instanceof ClaimRules.Takes takes && keep.test(takes.view())) {
      LOG.warn("the voter {} is at {}: {}", name, address, takes.why());
      return Optional.of(takes.view());
    } else if (claim instanceof ClaimRules.Waits waits
        && !waiting.lasting(Set.of(name), System.nanoTime()).isEmpty()) {
      waiting.end(name);
      LOG.warn("the voter {} does not serve at {} yet: {}", name, address, waits.why());
    }
    return Optional.of(AddressRules.follow(known, known, survey));
  }

  boolean opensGate(KnownVoters known) {
    boolean holds = !known.hasElsewhere(name, address);
    MemberGate.of(system).setOpen(holds);
    return holds;
  }

  /** A member that stayed would take the application's shards, and could serve none. */
  private void stop(String why) {
    lost = true;
    MemberGate.of(system).setOpen(false);
    LOG.error("{} stops: {}. Start it with an empty folder and a name of its own", address, why);
    var unused =
        CoordinatedShutdown.get(system)
            .runAll(CoordinatedShutdown.incompatibleConfigurationDetectedReason());
  }
}
