package dev.troupe.craq.chain;

import dev.troupe.craq.protocol.Chain;
import dev.troupe.craq.protocol.Configuration;
import dev.troupe.craq.protocol.CraqMessage;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;

/**
 * A node's right to read. It holds only for this configuration, so both are replaced at once: a
 * member that has not yet seen a change cannot read under the lease that came with the change.
 *
 * @param until by the node's monotonic clock
 * @param full the nodes without space
 * @param replicas by chain
 */
public record Lease(
    Configuration configuration, long until, List<String> full, List<Replica> replicas) {
  public boolean isValid(long now) {
    return now - until < 0;
  }

  /** Of the chains that this node has a copy of, with their uncommitted writes. */
  LongSummaryStatistics footprints() {
    return replicas.stream()
        .filter(replica -> replica.report.hasCopy())
        .mapToLong(replica -> replica.log.newestTotals().footprint())
        .summaryStatistics();
  }

  Chain chain(int number) {
    return configuration.chains().get(number);
  }

  public Optional<String> damage(Set<String> reachable) {
    List<Chain> chains = configuration.chains();
    long away =
        chains.stream()
            .filter(it -> it.members().stream().noneMatch(copy -> reachable.contains(copy.node())))
            .count();
    if (away > 0) {
      return Optional.of(
          away + " chains have no member that runs; start the nodes that `troupe chains` names");
    }
    long lost = replicas.stream().filter(this::isCountedOnInVain).count();
    if (lost > 0) {
      return Optional.of(
          lost
              + " chains count on a copy that this node has lost; start their other members, or if none has a copy, run `troupe chains abandon-lost`");
    }
    return full.stream()
        .filter(node -> chains.stream().anyMatch(it -> it.has(node)))
        .findFirst()
        .map(node -> "the chains on " + node + " take no new items; add room there");
  }

  /** The manager removes such a member as soon as another one has shown the chain's items. */
  private boolean isCountedOnInVain(Replica replica) {
    Chain chain = chain(replica.chain);
    CraqMessage.Report report = replica.report;
    return report.epoch() == chain.epoch()
        && !report.hasCopy()
        && chain.members().stream().anyMatch(copy -> copy.node().equals(replica.host.node()));
  }

  /** The chains whose writes get fewer copies than this. */
  public long shortChains(int copies) {
    return configuration.chains().stream().filter(it -> it.members().size() < copies).count();
  }
}
