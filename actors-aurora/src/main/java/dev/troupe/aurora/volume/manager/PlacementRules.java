package dev.troupe.aurora.volume.manager;

import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.ProtectionGroup;
import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.ProtectionGroup.Joiner;
import dev.troupe.aurora.volume.VolumeMessage.Heartbeat;
import dev.troupe.aurora.volume.VolumeStatus.SegmentState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Where the segments lie, and which are replaced (§2.2; 2018 §4). A group is spread over the zones
 * first and over the nodes second, and then the nodes get even shares.
 */
final class PlacementRules {
  /** How crowded a place is for one segment; less is better. */
  private record Cost(long inZone, long onNode, long load) {}

  private static final Comparator<Cost> CHEAPEST =
      Comparator.comparingLong(Cost::inZone)
          .thenComparingLong(Cost::onNode)
          .thenComparingLong(Cost::load);

  private final Configuration configuration;
  private final Nodes nodes;
  private final List<Heartbeat> candidates;
  private final Map<String, Long> loads = new HashMap<>();
  private long nextId;

  PlacementRules(Configuration configuration, Nodes nodes) {
    this.configuration = configuration;
    this.nodes = nodes;
    this.nextId = configuration.nextSegment();
    this.candidates =
        nodes.alive().stream()
            .filter(node -> node.holds() && node.disk() != 0 && !node.full())
            .filter(node -> !configuration.isDrained(node.node()))
            .filter(this::hasWorkingDisk)
            .toList();
    configuration.groups().forEach(group -> future(group).forEach(copy -> count(copy, 1)));
  }

  /** A node whose segments all fail to start would fail with new ones too. */
  private boolean hasWorkingDisk(Heartbeat node) {
    return !node.segments().isEmpty()
        || configuration.copies().noneMatch(copy -> copy.disk() == node.disk());
  }

  long zones() {
    return candidates.stream().map(Heartbeat::zone).distinct().count();
  }

  /** The groups of an empty volume. There must be a zone. */
  List<ProtectionGroup> found(int groups) {
    return IntStream.range(0, groups).mapToObj(number -> fill(number, List.of())).toList();
  }

  /** A group of these members and as many new ones as it lacks. There must be a zone. */
  ProtectionGroup fill(int number, List<Copy> kept) {
    List<Copy> members = new ArrayList<>(kept);
    while (members.size() < ProtectionGroup.SEGMENTS) {
      members.add(place(cheapest(members).orElseThrow()).asProven());
    }
    return new ProtectionGroup(number, List.copyOf(members), List.of());
  }

  /** The group after its next step, if one is due. */
  Optional<ProtectionGroup> next(ProtectionGroup group) {
    return dropJoiner(group)
        .or(() -> promoteJoiner(group))
        .or(() -> replaceLeaving(group))
        .or(() -> spread(group));
  }

  private Optional<ProtectionGroup> dropJoiner(ProtectionGroup group) {
    List<Joiner> staying = group.joiners().stream().filter(it -> !isLeaving(it.copy())).toList();
    return staying.size() == group.joiners().size()
        ? Optional.empty()
        : Optional.of(new ProtectionGroup(group.number(), group.members(), staying));
  }

  private Optional<ProtectionGroup> promoteJoiner(ProtectionGroup group) {
    for (Joiner joiner : group.joiners()) {
      List<Copy> members = new ArrayList<>(group.members());
      members.replaceAll(member -> member.id() == joiner.replaces() ? joiner.copy() : member);
      List<Joiner> others = group.joiners().stream().filter(it -> !it.equals(joiner)).toList();
      ProtectionGroup next = new ProtectionGroup(group.number(), List.copyOf(members), others);
      if (nodes.state(joiner.copy()) == SegmentState.COMPLETE && maySwap(group, joiner, next)) {
        return Optional.of(next);
      }
    }
    return Optional.empty();
  }

  /** A recovery must stay possible, and members that still work go one at a time. */
  private boolean maySwap(ProtectionGroup group, Joiner joiner, ProtectionGroup next) {
    Set<Long> alive =
        group.members().stream().filter(nodes::isAlive).map(Copy::id).collect(Collectors.toSet());
    boolean othersProven =
        group.members().stream().allMatch(it -> it.proven() || it.id() == joiner.replaces());
    return next.isReadQuorum(alive::contains)
        && (othersProven || !alive.contains(joiner.replaces()));
  }

  private Optional<ProtectionGroup> replaceLeaving(ProtectionGroup group) {
    return future(group).stream()
        .filter(member -> group.members().contains(member) && isLeaving(member))
        .findFirst()
        .flatMap(member -> cheapest(staying(group, member)).map(to -> move(group, member, to)));
  }

  /** Moves one member of a healthy group to a better place. */
  private Optional<ProtectionGroup> spread(ProtectionGroup group) {
    if (!group.joiners().isEmpty()
        || !group.members().stream().allMatch(it -> it.proven() && nodes.isAlive(it))) {
      return Optional.empty();
    }
    for (Copy member : group.members()) {
      List<Copy> others = staying(group, member);
      Cost here = cost(others, member.node(), zoneOf(member));
      boolean full = nodes.state(member) == SegmentState.FULL;
      Cost staying =
          new Cost(here.inZone(), here.onNode(), full ? Long.MAX_VALUE : here.load() - 1);
      Optional<Heartbeat> better =
          cheapest(others)
              .filter(to -> CHEAPEST.compare(cost(others, to.node(), to.zone()), staying) < 0);
      if (better.isPresent()) {
        return Optional.of(move(group, member, better.get()));
      }
    }
    return Optional.empty();
  }

  private boolean isLeaving(Copy copy) {
    return nodes.isLost(copy) || configuration.isDrained(copy.node());
  }

  /** The members once the joiners have taken their places. */
  private static List<Copy> future(ProtectionGroup group) {
    List<Copy> all = new ArrayList<>(group.members());
    for (Joiner joiner : group.joiners()) {
      all.replaceAll(member -> member.id() == joiner.replaces() ? joiner.copy() : member);
    }
    return all;
  }

  private List<Copy> staying(ProtectionGroup group, Copy without) {
    return future(group).stream().filter(it -> !it.equals(without) && !isLeaving(it)).toList();
  }

  private ProtectionGroup move(ProtectionGroup group, Copy member, Heartbeat to) {
    count(member, -1);
    List<Joiner> joiners = new ArrayList<>(group.joiners());
    joiners.add(new Joiner(place(to), member.id()));
    return new ProtectionGroup(group.number(), group.members(), List.copyOf(joiners));
  }

  private Optional<Heartbeat> cheapest(List<Copy> others) {
    return candidates.stream()
        .min(Comparator.comparing(node -> cost(others, node.node(), node.zone()), CHEAPEST));
  }

  private Cost cost(List<Copy> others, String node, String zone) {
    return new Cost(
        others.stream().filter(other -> zoneOf(other).equals(zone)).count(),
        others.stream().filter(other -> other.node().equals(node)).count(),
        loads.getOrDefault(node, 0L));
  }

  /** An operator may have given the node another zone since. */
  private String zoneOf(Copy copy) {
    return nodes.last(copy.node()).map(Heartbeat::zone).orElse(copy.zone());
  }

  private Copy place(Heartbeat node) {
    Copy copy = new Copy(nextId++, node.node(), node.zone(), node.disk(), false);
    count(copy, 1);
    return copy;
  }

  private void count(Copy copy, long change) {
    loads.merge(copy.node(), change, Long::sum);
  }
}
