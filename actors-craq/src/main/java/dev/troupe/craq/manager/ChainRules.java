package dev.troupe.craq.manager;

import dev.troupe.craq.CraqSettings;
import dev.troupe.craq.manager.Nodes.Node;
import dev.troupe.craq.protocol.Chain;
import dev.troupe.craq.protocol.Chain.Copy;
import dev.troupe.craq.protocol.Configuration;
import dev.troupe.craq.protocol.CraqMessage.Report;
import dev.troupe.craq.protocol.CraqMessage.Sign;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides the next change of each chain, by what the manager knows at one moment. Safety rests on
 * three rules: a member goes only when it can no longer read, another must stay that has the copy,
 * and the order changes or a joiner enters only while all logs are equal.
 */
final class ChainRules {
  private final CraqSettings settings;
  private final Configuration configuration;
  private final Nodes nodes;
  private final Map<String, Node> byName;
  private final List<Node> candidates;

  /** By node, the copies that it sends or receives. */
  private final Map<String, Integer> copying = new HashMap<>();

  ChainRules(CraqSettings settings, Configuration configuration, Nodes nodes) {
    this.settings = settings;
    this.configuration = configuration;
    this.nodes = nodes;
    this.byName = nodes.byName();
    this.candidates =
        byName.values().stream()
            .filter(node -> node.last == null || node.last.holdsChains())
            .filter(node -> !configuration.drained().contains(node.name))
            .toList();
    configuration.chains().forEach(this::countCopying);
  }

  private void countCopying(Chain chain) {
    if (chain.joiner().isPresent()) {
      copying.merge(chain.joiner().get().node(), 1, Integer::sum);
      copying.merge(chain.tail().node(), 1, Integer::sum);
    }
  }

  /** A chain without items on the nodes that are alive, if there are any. */
  Optional<Chain> found(int number, long epoch) {
    List<Copy> members =
        first(number, candidates.stream().filter(nodes::isAlive)).stream()
            .map(node -> new Copy(node.name, node.storage, epoch))
            .toList();
    return members.isEmpty() ? Optional.empty() : Optional.of(Chain.found(number, epoch, members));
  }

  Optional<Chain> foundIfLost(Chain chain) {
    return isLost(chain) ? found(chain.number(), chain.epoch() + 1) : Optional.empty();
  }

  /** Whether no member can come back with its copy, as far as an operator has said. */
  private boolean isLost(Chain chain) {
    return chain.members().stream()
        .allMatch(
            member ->
                nodes.hasLeaseEnded(member)
                    ? isReplaced(member) || configuration.drained().contains(member.node())
                    : lacksCopy(member, chain));
  }

  private boolean isReplaced(Copy copy) {
    Node node = byName.get(copy.node());
    return node != null && node.storage != copy.storage();
  }

  /** Empty if the chain stays as it is; it was last changed at the given time. */
  Optional<Chain> next(Chain chain, long changedAt) {
    List<Copy> gone =
        chain.members().stream().filter(member -> cannotRead(member, chain, changedAt)).toList();
    if (!gone.isEmpty() && hasWitness(chain, gone)) {
      return Optional.of(chain.without(gone));
    }
    if (chain.leaving().isPresent()) { // it stays after all if no other member is left to serve
      return when(nodes.leasesEndedSince(changedAt), () -> chain.withLeaving(Optional.empty()));
    }
    if (chain.joiner().filter(joiner -> shows(joiner, chain, Sign.COPY_FAILED)).isPresent()) {
      nodes.bar(chain.joiner().get().node(), ""); // else it would keep all others from joining
      return Optional.of(chain.withJoiner(Optional.empty()));
    }
    return dismissFaulty(chain)
        .or(() -> when(hasUselessJoiner(chain), () -> chain.withJoiner(Optional.empty())))
        .or(() -> chain.paused() ? resume(chain, changedAt) : improve(chain));
  }

  /** A member that has seen the epoch in which it leaves has given up its lease. */
  private boolean cannotRead(Copy member, Chain chain, long changedAt) {
    return nodes.hasLeaseEnded(member)
        || (chain.leaving().equals(Optional.of(member))
            && (nodes.report(member, chain).isPresent() || nodes.leasesEndedSince(changedAt)));
  }

  /** Whether another member stays, and has shown in this very epoch that it has the copy. */
  private boolean hasWitness(Chain chain, List<Copy> gone) {
    return chain.members().stream()
        .filter(member -> !gone.contains(member) && !chain.leaving().equals(Optional.of(member)))
        .anyMatch(member -> isSound(member, chain));
  }

  private boolean isSound(Copy member, Chain chain) {
    return nodes.isSteady(nodes.find(member))
        && nodes.report(member, chain).filter(Report::hasCopy).isPresent();
  }

  private boolean lacksCopy(Copy member, Chain chain) {
    return nodes.report(member, chain).filter(report -> !report.hasCopy()).isPresent();
  }

  private boolean shows(Copy copy, Chain chain, Sign sign) {
    return nodes.report(copy, chain).filter(report -> report.sign() == sign).isPresent();
  }

  /** These members renew their leases, so their silence would never remove them. */
  private Optional<Chain> dismissFaulty(Chain chain) {
    List<Copy> members = chain.members();
    for (int i = 0; i < members.size(); i++) {
      Copy member = members.get(i);
      if ((nodes.isDeaf(member) || lacksCopy(member, chain))
          && hasWitness(chain, List.of(member))) {
        return Optional.of(chain.withLeaving(Optional.of(member)));
      }
      if (shows(member, chain, Sign.SUCCESSOR_STALLED) && isSound(member, chain)) {
        Copy successor = members.get(i + 1);
        boolean itself = nodes.hasAccusedAnother(member.node(), successor.node());
        Copy faulty = itself ? member : successor;
        if (!nodes.isJustBack(successor) && hasWitness(chain, List.of(faulty))) {
          nodes.bar(faulty.node(), itself ? "" : member.node());
          return Optional.of(chain.withLeaving(Optional.of(faulty)));
        }
      }
    }
    return Optional.empty();
  }

  private boolean hasUselessJoiner(Chain chain) {
    return chain
        .joiner()
        .filter(
            joiner ->
                nodes.hasLeaseEnded(joiner)
                    || !wanted(chain).contains(nodes.find(joiner))
                    || nodes.find(joiner).isFull())
        .isPresent();
  }

  /**
   * In a pause the head's log does not grow. Once each disk has all of it, any order keeps CR's
   * invariant that a member has all that its successor has.
   */
  private Optional<Chain> resume(Chain chain, long changedAt) {
    long last = nodes.report(chain.head(), chain).map(Report::last).orElse(-1L);
    Predicate<Report> hasAll = report -> report.hasCopy() && report.durable() == last;
    List<Copy> all = chain.membersAndJoiner();
    if (all.stream().allMatch(copy -> nodes.report(copy, chain).filter(hasAll).isPresent())) {
      return Optional.of(chain.resume(inOrder(chain, all)));
    }
    return when(nodes.isLongAgo(changedAt), () -> chain.resume(chain.members()));
  }

  /** One step towards the members and the order that the placement wants. */
  private Optional<Chain> improve(Chain chain) {
    if (!chain.members().stream().allMatch(member -> isSound(member, chain))) {
      return Optional.empty();
    }
    if (chain.joiner().isPresent()) {
      return when(shows(chain.joiner().get(), chain, Sign.CAUGHT_UP), chain::pause);
    }
    List<Node> wanted = wanted(chain);
    List<Node> missing = wanted.stream().filter(node -> !chain.has(node.name)).toList();
    Optional<Copy> surplus =
        chain.members().stream().filter(member -> !wanted.contains(nodes.find(member))).findFirst();
    if (surplus.isPresent() && !wanted.isEmpty() && chain.members().size() > wanted.size()) {
      return Optional.of(chain.withLeaving(surplus));
    }
    return missing.stream()
        .filter(node -> mayJoin(node, chain))
        .findFirst()
        .map(node -> join(node, chain))
        .or(() -> when(!inOrder(chain, chain.members()).equals(chain.members()), chain::pause));
  }

  private boolean mayJoin(Node node, Chain chain) {
    return nodes.isSteady(node)
        && !node.isFull()
        && !nodes.isBarred(node.name)
        && copying.getOrDefault(node.name, 0) < settings.copiesAtOnce()
        && copying.getOrDefault(chain.tail().node(), 0) < settings.copiesAtOnce();
  }

  private Chain join(Node node, Chain chain) {
    Chain next =
        chain.withJoiner(Optional.of(new Copy(node.name, node.storage, chain.epoch() + 1)));
    countCopying(next);
    return next;
  }

  boolean isSettled(Chain chain) {
    return chain.joiner().isEmpty()
        && chain.leaving().isEmpty()
        && !chain.paused()
        && chain.members().stream().allMatch(member -> isSound(member, chain))
        && chain.members().stream().map(nodes::find).toList().equals(wanted(chain));
  }

  private List<Node> wanted(Chain chain) {
    return first(chain.number(), candidates.stream());
  }

  private List<Node> first(int chain, Stream<Node> among) {
    return among
        .sorted(Comparator.comparing(node -> node.name, Placement.order(chain)))
        .limit(settings.copies())
        .toList();
  }

  private static List<Copy> inOrder(Chain chain, List<Copy> copies) {
    return copies.stream()
        .sorted(Comparator.comparing(Copy::node, Placement.order(chain.number())))
        .toList();
  }

  private static Optional<Chain> when(boolean condition, Supplier<Chain> next) {
    return condition ? Optional.of(next.get()) : Optional.empty();
  }
}
