package dev.troupe.craq.manager;

import dev.troupe.craq.protocol.Chain.Copy;
import dev.troupe.craq.protocol.Configuration;
import dev.troupe.craq.protocol.Configuration.Event;
import dev.troupe.craq.protocol.Configuration.LeaseRaised;
import dev.troupe.craq.protocol.Configuration.Replaced;
import dev.troupe.craq.protocol.CraqMessage.Denied;
import dev.troupe.craq.protocol.CraqMessage.Heartbeat;
import dev.troupe.craq.protocol.CraqMessage.Recalled;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the manager's journal with what the nodes have seen. A journal that is empty or an old
 * copy would bring back members that lack writes, and remove those that have them. So such a
 * manager grants no lease and changes no chain, until it can take over the newest configuration.
 */
final class JournalCheck {
  private static final Logger LOG = LoggerFactory.getLogger(JournalCheck.class);

  /** By then each node that runs has asked for a lease. */
  private static final int FIRST_TICKS = 3;

  /** The nodes that have seen a configuration which does not lead to the known one. */
  private final Set<String> conflicting = new TreeSet<>();

  /** The other nodes that were heard, and whether each has had a lease since its start. */
  private final Map<String, Boolean> heard = new HashMap<>();

  private final Map<String, String> logged = new HashMap<>();

  /** Null unless a node has sent a configuration that the journal lacks. */
  private Recalled newest;

  private boolean trusted;
  private long ticks;

  /** Whether the manager may build on its journal. */
  boolean isCurrent() {
    return trusted && !isBehind();
  }

  boolean isBehind() {
    return newest != null || !conflicting.isEmpty();
  }

  /** A chain serves with a single member, so a manager cannot wait for absent ones for ever. */
  void stopWaiting() {
    trusted = true;
  }

  /** Present if the node gets no lease for a reason that an operator should know. */
  Optional<Denied> onHeartbeat(Configuration stored, Heartbeat beat) {
    if (stored.cluster() == 0
        && beat.cluster() == 0
        && newest != null
        && newest.node().equals(beat.node())) {
      newest = null; // the operator begins anew; other nodes that have chains are asked again
    }
    Configuration known = known(stored);
    boolean isStranger =
        beat.cluster() != 0 && known.cluster() != 0 && beat.cluster() != known.cluster();
    if (!isStranger && conflicts(known, beat)) {
      conflicting.add(beat.node());
      heard.remove(beat.node());
    } else {
      conflicting.remove(beat.node());
      heard.put(beat.node(), beat.version() >= 0);
      trusted = trusted || (beat.leased() && !isStranger) || unheard(known).isEmpty();
    }
    Optional<String> cause =
        isStranger
            ? Optional.of(
                "the node's folder craq has other chains than the masters' journal: put their journal back, or move that folder away")
            : cause(known);
    cause
        .filter(why -> !why.equals(logged.put(beat.node(), why)))
        .ifPresent(why -> LOG.warn("{} gets no lease, because {}", beat.node(), why));
    return cause.map(why -> new Denied(why, conflicting.contains(beat.node())));
  }

  private static boolean conflicts(Configuration known, Heartbeat beat) {
    int own = known.fingerprintOf(beat.newestVersion());
    return beat.cluster() != 0
        && (known.cluster() == 0
            || beat.newestVersion() > known.version()
            || (own != 0 && beat.fingerprint() != 0 && own != beat.fingerprint()));
  }

  private Optional<String> cause(Configuration known) {
    if (!conflicting.isEmpty()) {
      return Optional.of(
          "the masters' journal lacks changes known to %s: if that lasts, put the newest journal back, or start each with an empty folder craq"
              .formatted(String.join(", ", conflicting)));
    }
    if (newest == null) {
      return Optional.empty();
    }
    String awaited = String.join(", ", unheard(known));
    return Optional.of(
        "the masters' journal is older than the chains"
            + (awaited.isEmpty()
                ? ""
                : ": start " + awaited + ", with an empty folder if a disk is lost"));
  }

  void onRecalled(Configuration stored, Recalled answer) {
    Configuration known = known(stored);
    Configuration offered = answer.configuration();
    boolean continues =
        offered.cluster() == known.cluster()
            && offered.version() > known.version()
            && offered.fingerprintOf(known.version()) == known.fingerprint();
    if ((known.cluster() == 0 || continues) && conflicting.remove(answer.node())) {
      newest = answer;
      heard.clear();
    }
  }

  /**
   * The event that brings the journal up to date, when it is due. That takes all members, because
   * any one of them may have gone on alone.
   */
  Optional<Event> onTick(Configuration stored) {
    trusted = trusted || (++ticks >= FIRST_TICKS && mostMembersRan(stored));
    if (newest == null || !conflicting.isEmpty() || !unheard(known(stored)).isEmpty()) {
      return Optional.empty();
    }
    Configuration next = known(stored);
    long lease = Math.max(next.longestLeaseNanos(), stored.longestLeaseNanos());
    // A manager without chains has given its own versions and leases to new nodes.
    while (next.version() <= stored.version() || next.longestLeaseNanos() < lease) {
      next = next.after(new LeaseRaised(lease));
    }
    LOG.warn(
        "The masters' journal has version {} of the chains, and takes over version {} from {}",
        stored.version(),
        next.version(),
        newest.node());
    return Optional.of(new Replaced(next));
  }

  /** So it is after a usual change of the masters' node. */
  private boolean mostMembersRan(Configuration stored) {
    return 2 * members(stored).filter(node -> heard.getOrDefault(node, false)).count()
        > members(stored).count();
  }

  private Configuration known(Configuration stored) {
    return newest == null ? stored : newest.configuration();
  }

  private List<String> unheard(Configuration known) {
    return members(known).filter(node -> !heard.containsKey(node)).sorted().toList();
  }

  private static Stream<String> members(Configuration configuration) {
    return configuration.chains().stream()
        .flatMap(chain -> chain.members().stream())
        .map(Copy::node)
        .distinct();
  }
}
