package dev.troupe.aurora.volume.manager;

import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.Configuration.GroupChanged;
import dev.troupe.aurora.volume.Point;
import dev.troupe.aurora.volume.ProtectionGroup;
import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.VolumeLoss;
import dev.troupe.aurora.volume.manager.SurvivorRules.Survivor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Decides whether an operator may give up a lost read quorum, and which configuration follows. */
record LossRules(Configuration configuration, Nodes nodes) {

  /** For the status, once repairs cannot bring the volume back. */
  Optional<String> problem() {
    if (hasQuorumsWithout(nodes::isLost)) {
      return Optional.empty();
    }
    return Optional.of(
        "too few segments are left without those of %s: bring their folders back, or accept the others with `troupe sql accept-loss`"
            .formatted(names(nodes::isLost)));
  }

  /** Empty if the loss may be accepted, given the nodes that the operator calls lost. */
  Optional<String> refusal(List<String> declared) {
    if (hasQuorumsWithout(copy -> !nodes.isAlive(copy))) {
      return Optional.of(
          "there is no loss to accept: each group has a read quorum, and repairs itself");
    }
    for (String node : declared) {
      if (!holders(copy -> !nodes.isAlive(copy)).contains(node)) {
        return Optional.of(node + " has no segment that is missing");
      }
    }
    String away =
        names(it -> !nodes.isAlive(it) && !nodes.isErased(it) && !declared.contains(it.node()));
    if (!away.isEmpty()) {
      return Optional.of(
          "the segments of %s do not answer, and may have later commits: start each node, with an empty folder if its disk is lost, or name it with --lost"
              .formatted(away));
    }
    if (new PlacementRules(configuration, nodes).zones() == 0) {
      return Optional.of("no node can take new segments: all are full or drained");
    }
    return configuration.groups().stream()
        .filter(group -> group.copies().stream().noneMatch(nodes::isAlive))
        .findFirst()
        .map(
            group ->
                "no segment of group %s is left: restore a backup into a new cluster"
                    .formatted(group.number()));
  }

  VolumeLoss report(boolean accepted, Point state, List<Survivor> survivors) {
    long durable =
        LongStream.concat(
                survivors.stream().flatMap(it -> it.points().stream()).mapToLong(Point::lsn),
                nodes.alive().stream().mapToLong(node -> node.instance().vdl()))
            .reduce(0, Math::max);
    List<String> kept =
        survivors.stream()
            .filter(it -> it.holds(state))
            .map(it -> it.copy().node())
            .distinct()
            .sorted()
            .toList();
    return new VolumeLoss(accepted, state.lsn(), durable, kept, holders(it -> !nodes.isAlive(it)));
  }

  /**
   * Keeps the segments that hold the state, and fills each group with empty ones. Those count in
   * read quorums at once, because the epoch tells them the end of the log. The next writer opens
   * when four have all up to there.
   */
  Configuration accept(Point state, List<Survivor> survivors) {
    List<ProtectionGroup> kept = new ArrayList<>();
    for (ProtectionGroup group : configuration.groups()) {
      List<Copy> members =
          survivors.stream()
              .filter(it -> it.group() == group.number() && it.holds(state))
              .map(it -> it.copy().asProven())
              .limit(ProtectionGroup.SEGMENTS)
              .toList();
      kept.add(new ProtectionGroup(group.number(), members, List.of()));
    }
    Configuration next = configuration.skipping(configuration.epoch().skippingBackTo(state), kept);
    PlacementRules placement = new PlacementRules(next, nodes);
    for (ProtectionGroup group : kept) {
      next = next.after(new GroupChanged(placement.fill(group.number(), group.members())));
    }
    return next;
  }

  private boolean hasQuorumsWithout(Predicate<Copy> missing) {
    List<Long> left = configuration.copies().filter(missing.negate()).map(Copy::id).toList();
    return configuration.groups().stream().allMatch(group -> group.isReadQuorum(left::contains));
  }

  private List<String> holders(Predicate<Copy> which) {
    return configuration.groups().stream()
        .flatMap(group -> group.members().stream())
        .filter(which)
        .map(Copy::node)
        .distinct()
        .sorted()
        .toList();
  }

  private String names(Predicate<Copy> which) {
    return String.join(", ", holders(which));
  }
}
