package dev.troupe.shards.router;

import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvFootprint;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvParts;
import dev.troupe.raft.kv.command.Pieces;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.shards.protocol.Operation;
import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.protocol.ShardMessage.Decide;
import dev.troupe.shards.protocol.ShardMessage.DecideTried;
import dev.troupe.shards.protocol.ShardMessage.Effect;
import dev.troupe.shards.protocol.ShardMessage.Scope;
import dev.troupe.shards.protocol.ShardMessage.Work;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Plans which commands of a transaction its participants run themselves, by {@code TrialRules}.
 * That is each command whose keys no command needs together with those of another group. The
 * coordinator gets their replies in their places, and runs the rest on rows as ever.
 */
final class Delegation {
  /** A single command. Its pieces are null if it runs at the coordinator. */
  private static final class Step {
    byte[] command;
    Set<RowKey> keys;
    Pieces pieces;
    boolean spansGroups;
  }

  private record Planned(Operation operation, KvParts parts, List<Step> steps) {}

  private final Map<RowKey, String> groups = new HashMap<>();
  private final List<Planned> planned = new ArrayList<>();
  private final Map<String, List<byte[]>> trials = new TreeMap<>();

  /** The keys whose values the coordinator may need. */
  private final Set<RowKey> shipped = new HashSet<>();

  /** {@code slots} are those in which scripts may use any key. */
  Delegation(List<Operation> operations, NavigableMap<String, Scope> scopes, Set<Integer> slots) {
    scopes.forEach((group, scope) -> scope.keys().forEach(key -> groups.put(key, group)));
    take(operations);
    groups.keySet().stream().filter(key -> key.session() || key.isIn(slots)).forEach(shipped::add);
    List<Step> steps = planned.stream().flatMap(one -> one.steps().stream()).toList();
    shipWhatIsNeededTogether(steps);
    for (Step step : steps) {
      if (step.pieces != null
          && !step.spansGroups
          && groupOf(step.command).equals(scopes.lastKey())) {
        step.pieces = null; // the coordinator has these rows at hand
      } else if (step.pieces != null) {
        step.pieces
            .trials()
            .forEach(
                trial ->
                    trials.computeIfAbsent(groupOf(trial), any -> new ArrayList<>()).add(trial));
      }
    }
  }

  /**
   * Takes the first operations. It stops where a watched key, or one whose trial may come to
   * nothing, would serve two of them.
   */
  private void take(List<Operation> operations) {
    Set<RowKey> used = new HashSet<>();
    Set<RowKey> reserved = new HashSet<>();
    for (Operation operation : operations) {
      KvParts parts = KvParts.of(operation.command());
      List<Step> steps = parts.commands().stream().map(this::step).toList();
      Set<RowKey> reserves =
          parts.watched().stream().map(RowKey::of).collect(Collectors.toCollection(HashSet::new));
      Set<RowKey> uses = new HashSet<>(reserves);
      Map<RowKey, Integer> users = new HashMap<>();
      steps.forEach(step -> step.keys.forEach(key -> users.merge(key, 1, Integer::sum)));
      uses.addAll(users.keySet());
      for (Step step :
          steps.stream().filter(one -> one.spansGroups && one.pieces != null).toList()) {
        reserves.addAll(step.keys);
        if (step.keys.stream().anyMatch(key -> users.get(key) > 1)) {
          step.pieces = null;
        }
      }
      if (!Collections.disjoint(reserved, uses) || !Collections.disjoint(used, reserves)) {
        return;
      }
      used.addAll(uses);
      reserved.addAll(reserves);
      planned.add(new Planned(operation, parts, steps));
    }
  }

  private Step step(byte[] command) {
    KvFootprint footprint = KvFootprint.of(command);
    Step step = new Step();
    step.command = command;
    // WATCH reads the versions from before the whole transaction.
    step.keys =
        footprint.op() == KvOp.WATCH
            ? Set.of()
            : footprint.keys().stream()
                .map(use -> RowKey.of(use.key()))
                .collect(Collectors.toSet());
    step.spansGroups = step.keys.stream().map(groups::get).distinct().count() > 1;
    if (step.spansGroups) {
      step.pieces = KvParts.invocation(command).flatMap(Pieces::of).orElse(null);
    } else if (!step.keys.isEmpty() && !footprint.runsScript()) {
      step.pieces = Pieces.whole(command);
    }
    return step;
  }

  private void shipWhatIsNeededTogether(List<Step> steps) {
    for (boolean grown = true; grown; ) {
      grown = false;
      for (Step step : steps) {
        if (step.pieces == null || !Collections.disjoint(shipped, step.keys)) {
          step.pieces = null;
          grown |= shipped.addAll(step.keys);
        }
      }
    }
  }

  private String groupOf(byte[] command) {
    return groups.get(RowKey.of(KvFootprint.of(command).keys().get(0).key()));
  }

  /** Keeps the locks, and leaves values out of the vote. */
  Scope narrow(Scope scope) {
    List<RowKey> names = new ArrayList<>(scope.names());
    scope.values().stream().filter(key -> !shipped.contains(key)).forEach(names::add);
    return new Scope(
        scope.values().stream().filter(shipped::contains).toList(), names, scope.wholeShards());
  }

  List<byte[]> trials(String group) {
    return trials.getOrDefault(group, List.of());
  }

  /** {@code replies} are each group's to its {@link #trials}. */
  DecideTried decision(Decide plain, Map<String, List<byte[]>> replies) {
    Map<String, Iterator<byte[]>> next = new HashMap<>();
    replies.forEach((group, its) -> next.put(group, its.iterator()));
    List<Operation> operations = new ArrayList<>();
    List<Effect> effects = new ArrayList<>();
    for (Planned one : planned) {
      List<byte[]> commands = new ArrayList<>();
      for (Step step : one.steps()) {
        if (step.pieces == null) {
          commands.add(step.command);
          continue;
        }
        Pieces.Outcome outcome =
            step.pieces
                .combine()
                .apply(
                    step.pieces.trials().stream()
                        .map(trial -> next.get(groupOf(trial)).next())
                        .toList());
        commands.add(
            KvCommand.encode(KvOp.REPLY, Revision.HIDES_DUE_KEYS.flag(), 0, 0, outcome.reply()));
        outcome
            .effects()
            .forEach(effect -> effects.add(new Effect(operations.size(), groupOf(effect), effect)));
      }
      operations.add(new Operation(one.parts().with(commands), one.operation().session()));
    }
    return new DecideTried(
        new Decide(plain.own(), plain.votes(), new Work(operations, plain.work().scriptsSought())),
        effects);
  }
}
