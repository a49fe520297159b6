package dev.troupe.company.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What each process says of Pekko's cluster, several times a second. */
final class Views {
  /**
   * @param up the processes that are Up
   * @param resolving whether this process holds the Split Brain Resolver's lease
   */
  record View(Set<String> up, boolean allReachable, boolean resolving) {}

  private static final View NONE = new View(Set.of(), false, false);

  private final Map<String, View> latest = new TreeMap<>();
  private final Set<String> resolvers = new TreeSet<>();

  /** By process, all members that it has seen Up. */
  private final Map<String, Set<String>> known = new HashMap<>();

  /** By process, the former members without which it has stayed Up. */
  private final Map<String, Set<String>> outlived = new HashMap<>();

  synchronized void add(String process, View view) {
    known.computeIfAbsent(process, first -> new HashSet<>()).addAll(view.up());
    // A resolver that downs its own node downs it last. Only the others' removal means survival.
    if (view.up().contains(process) && view.allReachable()) {
      Set<String> gone = new HashSet<>(known.get(process));
      gone.removeAll(view.up());
      outlived.computeIfAbsent(process, first -> new HashSet<>()).addAll(gone);
    }
    if (view.resolving()) {
      resolvers.add(process);
    }
    latest.put(process, view);
  }

  synchronized View of(String process) {
    return latest.getOrDefault(process, NONE);
  }

  /** Whether each of them has just these as its members, and reaches them. */
  synchronized boolean oneCluster(Set<String> processes) {
    return processes.stream()
        .map(this::of)
        .allMatch(view -> view.allReachable() && view.up().equals(processes));
  }

  /** The processes that have held the resolver's lease since the last call. */
  synchronized Set<String> takeResolvers() {
    Set<String> taken = new TreeSet<>(resolvers);
    resolvers.clear();
    return taken;
  }

  /** A cluster has split if two members have each gone on without the other. */
  synchronized void judge() {
    outlived.forEach(
        (process, gone) ->
            assertThat(gone)
                .as("never two clusters: the members that %s has outlived", process)
                .noneMatch(other -> outlived.getOrDefault(other, Set.of()).contains(process)));
  }

  @Override
  public synchronized String toString() {
    return latest.toString();
  }
}
