package dev.troupe.aurora.volume.manager;

import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.Configuration.WriterAppointed;
import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.VolumeMessage.Heartbeat;
import dev.troupe.aurora.volume.VolumeSettings;
import dev.troupe.aurora.volume.VolumeStatus.SegmentState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * When a replica becomes the writer, and which. A wrong suspicion costs only a recovery, because
 * the epoch fences the old writer.
 */
final class PromotionRules {
  /** By then a new manager has heard each node that is there. */
  static final int FIRST_TICKS = 4;

  /** A writer with much redo on its heap may be silent for so many timeouts. */
  private static final int LADEN_TIMEOUTS = 4;

  private final VolumeSettings settings;
  private final Nodes nodes;
  private final String managerNode;

  /** Writers that were alive and could not open; each of the others gets a turn first. */
  private final List<String> stuck = new ArrayList<>();

  private long stuckTicks;
  private long ticksWithSuccessor;

  PromotionRules(VolumeSettings settings, Nodes nodes, String managerNode) {
    this.settings = settings;
    this.nodes = nodes;
    this.managerNode = managerNode;
  }

  /** To be called at each tick. */
  Optional<WriterAppointed> next(Configuration configuration) {
    Optional<Heartbeat> writer =
        nodes
            .alive(configuration.writer())
            .filter(it -> it.incarnation() == configuration.writerIncarnation());
    Optional<Heartbeat> best = best(configuration);
    boolean replace =
        writer.isEmpty()
            ? isGone(configuration) && !mayBeCollecting(configuration)
            : (isStuck(configuration, writer.get()) || isDrained(configuration, writer.get()))
                && best.filter(other -> !isDrained(configuration, other)).isPresent();
    // When all fall silent, the writer may happen to be the first to go or the last to return.
    boolean isHeard = best.filter(node -> nodes.isHeardLately(node.node())).isPresent();
    ticksWithSuccessor = isHeard ? ticksWithSuccessor + 1 : 0;
    if (!replace || ticksWithSuccessor < FIRST_TICKS) {
      return Optional.empty();
    }
    if (stuckTicks > timeout()) {
      stuck.add(configuration.writer());
    }
    stuckTicks = 0;
    return best.map(node -> new WriterAppointed(node.node(), node.incarnation()));
  }

  /** A manager that has died with the writer need not wait again: the replicas have waited. */
  private boolean isGone(Configuration configuration) {
    return configuration.writer().isEmpty()
        || nodes.last(configuration.writer()).isPresent()
        || nodes.ticks() >= settings.timeoutTicks()
        || (nodes.ticks() >= FIRST_TICKS
            && nodes.alive().stream().anyMatch(node -> node.instance().writerSilent()));
  }

  /** A manager that has never heard the writer judges by the others, which get the same redo. */
  private boolean mayBeCollecting(Configuration configuration) {
    boolean laden =
        nodes
            .last(configuration.writer())
            .map(beat -> beat.laden() && beat.incarnation() == configuration.writerIncarnation())
            .orElseGet(() -> nodes.alive().stream().anyMatch(Heartbeat::laden));
    return laden
        && nodes.silentTicks(configuration.writer()) < LADEN_TIMEOUTS * settings.timeoutTicks();
  }

  /** Whether it stays closed although the manager hears a write quorum: it is cut off from that. */
  private boolean isStuck(Configuration configuration, Heartbeat writer) {
    if (writer.instance().state() == Volume.State.OPEN) {
      stuck.clear();
      stuckTicks = 0;
      return false;
    }
    boolean couldWrite =
        configuration.groups().stream()
            .allMatch(it -> it.isWriteQuorum(copy -> nodes.state(copy) == SegmentState.COMPLETE));
    stuckTicks = couldWrite ? stuckTicks + 1 : 0;
    return stuckTicks > timeout();
  }

  /** It grows, so that a recovery that merely takes long is not begun again for ever. */
  private long timeout() {
    return 3 * settings.timeoutTicks() * (1 + stuck.size());
  }

  /** The node beside the manager comes last, so that one death does not take both. */
  private Optional<Heartbeat> best(Configuration configuration) {
    return nodes.alive().stream()
        .filter(node -> node.holds() && node.incarnation() != configuration.writerIncarnation())
        .min(
            Comparator.comparing((Heartbeat node) -> isDrained(configuration, node))
                .thenComparing(node -> stuck.lastIndexOf(node.node()))
                .thenComparing(node -> node.instance().state() != Volume.State.FOLLOWING)
                .thenComparing(node -> node.node().equals(managerNode)));
  }

  private static boolean isDrained(Configuration configuration, Heartbeat node) {
    return configuration.isDrained(node.node());
  }
}
