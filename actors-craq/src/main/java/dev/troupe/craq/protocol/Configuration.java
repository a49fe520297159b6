package dev.troupe.craq.protocol;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The manager's durable state, which it sends to the nodes whole.
 *
 * @param cluster drawn when the chains were founded; 0 before
 * @param version grows with each event
 * @param longestLeaseNanos that any manager has granted; a new one waits it out
 * @param drained the nodes that take no chains
 * @param ancestors the fingerprints of the versions before it, the newest last
 */
@Growing
public record Configuration(
    long cluster,
    long version,
    long longestLeaseNanos,
    List<Chain> chains,
    Set<String> drained,
    List<Integer> ancestors)
    implements KryoMessage {

  public static final Configuration NONE =
      new Configuration(0, 0, 0, List.of(), Set.of(), List.of());
  private static final int MAX_ANCESTORS = 1024;

  /** What the manager journals. */
  public sealed interface Event extends KryoMessage {}

  public record Founded(long cluster, List<Chain> chains) implements Event {}

  public record ChainsChanged(List<Chain> chains) implements Event {}

  public record DrainedChanged(Set<String> drained) implements Event {}

  public record LeaseRaised(long nanos) implements Event {}

  /** The journal was older than the nodes, and this continues their newest configuration. */
  public record Replaced(Configuration by) implements Event {}

  public Configuration after(Event event) {
    if (event instanceof Replaced replaced) {
      return replaced.by();
    }
    List<Integer> past =
        Stream.concat(ancestors.stream(), Stream.of(fingerprint()))
            .skip(ancestors.size() < MAX_ANCESTORS ? 0 : 1)
            .toList();
    long next = version + 1;
    if (event instanceof Founded founded) {
      return new Configuration(
          founded.cluster(), next, longestLeaseNanos, founded.chains(), drained, past);
    }
    if (event instanceof ChainsChanged changed) {
      List<Chain> all = new ArrayList<>(chains);
      changed.chains().forEach(chain -> all.set(chain.number(), chain));
      return new Configuration(cluster, next, longestLeaseNanos, List.copyOf(all), drained, past);
    }
    if (event instanceof DrainedChanged changed) {
      return new Configuration(cluster, next, longestLeaseNanos, chains, changed.drained(), past);
    }
    return new Configuration(cluster, next, ((LeaseRaised) event).nanos(), chains, drained, past);
  }

  /** Tells apart two configurations that got one version. It is never 0, and is stored. */
  public int fingerprint() {
    int hash = drained.hashCode();
    for (Chain chain : chains) {
      List<Object> parts =
          new ArrayList<>(List.of(chain.epoch(), chain.members().size(), chain.paused()));
      chain.leaving().ifPresent(copy -> parts.add(copy.storage()));
      chain.membersAndJoiner().forEach(copy -> parts.add(List.of(copy.storage(), copy.since())));
      hash = 31 * hash + parts.hashCode();
    }
    return hash == 0 ? 1 : hash;
  }

  /** That of this version or an earlier one; 0 if it is unknown. */
  public int fingerprintOf(long wanted) {
    long back = version - wanted;
    if (back < 0 || back > ancestors.size()) {
      return 0;
    }
    return back == 0 ? fingerprint() : ancestors.get(ancestors.size() - (int) back);
  }

  public Event withDrained(String node, boolean is) {
    Set<String> next = new TreeSet<>(drained);
    next.remove(node);
    if (is) {
      next.add(node);
    }
    return new DrainedChanged(next);
  }
}
