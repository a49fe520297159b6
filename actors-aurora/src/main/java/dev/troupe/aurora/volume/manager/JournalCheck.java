package dev.troupe.aurora.volume.manager;

import dev.troupe.aurora.volume.Agent;
import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.Configuration.Event;
import dev.troupe.aurora.volume.Configuration.Replaced;
import dev.troupe.aurora.volume.Host;
import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.VolumeMessage.Heartbeat;
import dev.troupe.aurora.volume.VolumeMessage.Recall;
import dev.troupe.aurora.volume.VolumeMessage.Recalled;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the manager's journal with what the nodes have seen. A journal that is empty or an old
 * copy would give epochs, LSNs and ids again. So a manager changes nothing until quorums have shown
 * no newer configuration, and otherwise takes over the newest one.
 */
final class JournalCheck {
  private static final Logger LOG = LoggerFactory.getLogger(JournalCheck.class);

  private final Host host;
  private final Nodes nodes;

  /** The versions of the nodes that have a newer configuration than the known one. */
  private final Map<String, Long> ahead = new TreeMap<>();

  /** When each node of another volume was last heard. */
  private final Map<String, Long> strangers = new TreeMap<>();

  /** Null unless a node has sent a configuration that the journal lacks. */
  private Recalled newest;

  private long behindSince;
  private boolean confirmed;

  JournalCheck(Host host, Nodes nodes) {
    this.host = host;
    this.nodes = nodes;
  }

  /** The newest configuration, whether or not the journal has it. */
  Configuration known(Configuration stored) {
    return newest == null ? stored : newest.configuration();
  }

  /** False for a node of another volume, which is left alone. */
  boolean admit(Configuration stored, Heartbeat beat) {
    boolean isEmpty = beat.disk() != 0 && beat.volume() == 0;
    if (isEmpty && !stored.isFounded() && newest != null && newest.node().equals(beat.node())) {
      newest = null; // the operator begins anew; other nodes that have the volume are asked again
    }
    Configuration known = known(stored);
    if (beat.disk() != 0) {
      ahead.remove(beat.node());
    }
    if (beat.volume() != 0 && known.isFounded() && beat.volume() != known.volume()) {
      if (strangers.put(beat.node(), nodes.ticks()) == null) {
        LOG.error("Aurora: {}", ofAnotherVolume(List.of(beat.node())));
      }
      return false;
    }
    strangers.remove(beat.node());
    if (beat.volume() != 0 && (!known.isFounded() || beat.version() > known.version())) {
      ahead.put(beat.node(), beat.version());
      host.send(beat.node(), Agent.NAME, new Recall());
    }
    return true;
  }

  void onRecalled(Configuration stored, Recalled answer) {
    Configuration offered = answer.configuration();
    if (ahead.containsKey(answer.node()) && offered.mayDescendFrom(known(stored))) {
      LOG.warn(
          "The masters' journal has version {} of Aurora's configuration, and {} has version {}",
          stored.version(),
          answer.node(),
          offered.version());
      newest = answer;
      behindSince = nodes.ticks();
      ahead.values().removeIf(version -> version <= offered.version());
    }
  }

  /** The event that brings the journal up to date, when it is due. */
  Optional<Event> onTick(Configuration stored) {
    strangers
        .values()
        .removeIf(at -> nodes.ticks() - at > host.settings.ticks(host.settings.callTimeout()));
    if (newest == null) {
      return Optional.empty();
    }
    Configuration known = known(stored);
    return ahead.isEmpty()
            && hasHeardEnough(
                known, behindSince + host.settings.ticks(host.settings.replaceAfter()))
        ? Optional.of(new Replaced(known.skipping(known.epoch().skipping(), known.groups())))
        : Optional.empty();
  }

  void onReplaced() {
    newest = null;
    ahead.clear();
  }

  /** Whether the manager may build on its journal. */
  boolean isCurrent(Configuration stored) {
    confirmed = confirmed || hasHeardEnough(stored, PromotionRules.FIRST_TICKS);
    return confirmed && newest == null && ahead.isEmpty();
  }

  /** Quorums know each epoch that had a commit. Until the given tick it waits for all nodes. */
  private boolean hasHeardEnough(Configuration known, long until) {
    return known.groups().stream().allMatch(nodes::hearsQuorum)
        && (nodes.ticks() >= until || unheard(known).isEmpty());
  }

  private List<String> unheard(Configuration known) {
    return known
        .copies()
        .map(Copy::node)
        .distinct()
        .filter(node -> nodes.alive(node).filter(beat -> beat.disk() != 0).isEmpty())
        .sorted()
        .toList();
  }

  /** Present while a node that is not lost has a configuration which the manager lacks. */
  Optional<String> conflict(List<String> lost) {
    List<String> names = ahead.keySet().stream().filter(node -> !lost.contains(node)).toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the masters' journal lacks changes known to %s, so the manager changes nothing: if that lasts, put the newest journal back, or start each with an empty folder aurora"
                .formatted(String.join(", ", names)));
  }

  /** Present until the manager has taken over a newer configuration. */
  Optional<String> catchingUp(Configuration stored) {
    if (newest == null) {
      return Optional.empty();
    }
    String awaited = String.join(", ", unheard(known(stored)));
    return Optional.of(
        "the masters' journal is older than the segments"
            + (awaited.isEmpty() ? "" : ", and the manager waits for " + awaited));
  }

  Optional<String> strangers() {
    return strangers.isEmpty()
        ? Optional.empty()
        : Optional.of(ofAnotherVolume(strangers.keySet()));
  }

  private static String ofAnotherVolume(Collection<String> names) {
    return "the folder aurora of %s has another database than the masters' journal, and is left out: put its journal back, or move it away"
        .formatted(String.join(", ", names));
  }
}
