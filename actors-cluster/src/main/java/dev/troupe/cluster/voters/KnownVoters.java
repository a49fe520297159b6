package dev.troupe.cluster.voters;

import dev.troupe.kryo.Growing;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/**
 * A node's view of the cluster's voters, which its folder keeps. The groups' logs have the last
 * word; the view says whom to ask, and who founds a further group.
 *
 * @param epoch 0 for a proposal from the settings; grows with each change of the voters
 * @param voters the addresses of their ActorSystems, by name
 * @param groups those that are known to have had a leader
 * @param lineage the names of all that are known to have voted, now or earlier
 * @param met the names of the latest members that this node has met, oldest first
 * @param generations by name, counts the claims to it; of two addresses, that of the higher counts
 */
@InternalApi
@Growing
public record KnownVoters(
    long epoch,
    SortedMap<String, String> voters,
    Set<String> groups,
    Set<String> lineage,
    List<String> met,
    Map<String, Long> generations) {
  static final int MAX_MET = 1000;

  /** Among equals the smallest set wins, as the others have probably come to enlarge it. */
  static final Comparator<KnownVoters> BEST_FIRST =
      Comparator.comparingLong((KnownVoters it) -> -it.epoch)
          .thenComparingInt(it -> it.voters.size())
          .thenComparing(it -> it.voters.keySet().toString());

  public KnownVoters {
    voters = Collections.unmodifiableSortedMap(new TreeMap<>(voters));
    groups = Collections.unmodifiableSet(new TreeSet<>(groups));
    lineage = Collections.unmodifiableSet(new TreeSet<>(lineage));
    met = List.copyOf(met);
    generations = Collections.unmodifiableSortedMap(new TreeMap<>(generations));
  }

  /** A view without a history. */
  public KnownVoters(long epoch, SortedMap<String, String> voters, Set<String> groups) {
    this(epoch, voters, groups, Set.of(), List.of(), Map.of());
  }

  KnownVoters meeting(Collection<String> names) {
    List<String> all = Stream.concat(met.stream(), names.stream()).distinct().toList();
    return new KnownVoters(
        epoch,
        voters,
        groups,
        lineage,
        all.subList(Math.max(0, all.size() - MAX_MET), all.size()),
        generations);
  }

  /** Returns a copy in which the voters named here have these addresses. */
  public KnownVoters at(Map<String, String> addresses) {
    SortedMap<String, String> moved = new TreeMap<>(voters);
    moved.replaceAll(addresses::getOrDefault);
    return new KnownVoters(epoch, moved, groups, lineage, met, generations);
  }

  long generation(String name) {
    return generations.getOrDefault(name, 0L);
  }

  KnownVoters at(String name, String address, long generation) {
    Map<String, Long> all = new TreeMap<>(generations);
    all.compute(name, (same, old) -> generation == 0 ? null : generation);
    return new KnownVoters(epoch, voters, groups, lineage, met, all).at(Map.of(name, address));
  }

  /** Whether this view has a voter of that name at another address. */
  public boolean hasElsewhere(String name, String address) {
    return !isProposal() && !voters.getOrDefault(name, address).equals(address);
  }

  boolean isProposal() {
    return epoch == 0;
  }

  KnownVoters decided() {
    return new KnownVoters(Math.max(1, epoch), voters, groups, lineage, met, generations);
  }
}
