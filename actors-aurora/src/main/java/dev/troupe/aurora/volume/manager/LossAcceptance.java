package dev.troupe.aurora.volume.manager;

import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.Configuration.Event;
import dev.troupe.aurora.volume.Configuration.Replaced;
import dev.troupe.aurora.volume.Host;
import dev.troupe.aurora.volume.Point;
import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.VolumeMessage.AcceptLoss;
import dev.troupe.aurora.volume.VolumeMessage.Inspected;
import dev.troupe.aurora.volume.VolumeMessage.LossReported;
import dev.troupe.aurora.volume.VolumeMessage.Refused;
import dev.troupe.aurora.volume.VolumeMessage.ToAdmin;
import dev.troupe.aurora.volume.VolumeMessage.Working;
import dev.troupe.aurora.volume.manager.SurvivorRules.Survivor;
import java.util.List;
import java.util.Optional;

/**
 * Carries out {@code VolumeAdmin.acceptLoss} for the manager. The caller repeats its order until
 * the inspection has ended.
 */
final class LossAcceptance {
  /** The answer leaves when the events are durable. */
  record Decision(List<Event> events, ToAdmin answer) {}

  private final Host host;
  private final Nodes nodes;

  /** Null unless somebody has asked lately. */
  private Inspection inspection;

  private long askedAt;

  /** Null at first. It answers a repeat whose answer was lost. */
  private LossReported accepted;

  LossAcceptance(Host host, Nodes nodes) {
    this.host = host;
    this.nodes = nodes;
  }

  void onTick() {
    if (nodes.ticks() - askedAt > host.settings.ticks(host.settings.callTimeout())) {
      inspection = null;
    } else if (inspection != null) {
      inspection.onTick();
    }
  }

  void onInspected(Inspected answer) {
    if (inspection != null) {
      inspection.onAnswer(answer);
    }
  }

  Decision decide(Configuration configuration, Optional<String> conflict, AcceptLoss order) {
    if (accepted != null && accepted.call() == order.call()) {
      return answer(accepted);
    }
    if (nodes.ticks() < host.settings.timeoutTicks()) {
      return answer(new Working(order.call()));
    }
    LossRules rules = new LossRules(configuration, nodes);
    Optional<String> refusal = conflict.or(() -> rules.refusal(order.lost()));
    if (refusal.isPresent()) {
      return refuse(order, refusal.get());
    }
    askedAt = nodes.ticks();
    List<Copy> alive = configuration.copies().filter(nodes::isAlive).toList();
    if (inspection == null || !inspection.covers(configuration, alive)) {
      inspection = new Inspection(host, configuration, alive);
    }
    if (inspection.awaited().isEmpty()) {
      return conclude(rules, order);
    }
    return inspection.isStalled()
        ? refuse(
            order,
            "the segments of %s cannot be read; see the log there"
                .formatted(String.join(", ", inspection.awaited())))
        : answer(new Working(order.call()));
  }

  private Decision conclude(LossRules rules, AcceptLoss order) {
    List<Survivor> survivors = inspection.survivors();
    Optional<Point> state =
        SurvivorRules.newestState(rules.configuration().groups().size(), survivors);
    if (state.isEmpty()) {
      return refuse(
          order,
          "the surviving segments were catching up, and their pages are of different moments: restore a backup into a new cluster");
    }
    LossReported report =
        new LossReported(order.call(), rules.report(!order.dryRun(), state.get(), survivors));
    if (order.dryRun()) {
      return answer(report);
    }
    accepted = report;
    inspection = null;
    return new Decision(List.of(new Replaced(rules.accept(state.get(), survivors))), report);
  }

  private Decision refuse(AcceptLoss order, String why) {
    inspection = null;
    return answer(new Refused(order.call(), why));
  }

  private static Decision answer(ToAdmin answer) {
    return new Decision(List.of(), answer);
  }
}
