package dev.troupe.tx;

import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.Serializability;
import dev.troupe.testkit.judge.Serializability.Append;
import dev.troupe.testkit.judge.Serializability.Read;
import dev.troupe.testkit.judge.Serializability.Step;
import dev.troupe.tx.EntityWatch.Effect;
import dev.troupe.tx.EntityWatch.Visit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Judges whether an application's operations are serializable, each as a whole. Every entity counts
 * as a list, to which each commit appends its number.
 */
final class OperationHistory {
  /** The transactions of one operation, in their order. */
  static final class Operation {
    private final String name;

    /** The last attempt of each, by the transaction's random number. */
    private final Map<Long, Effect> transactions = new LinkedHashMap<>();

    private final List<Step> steps = new ArrayList<>();
    private final List<List<Long>> reads = new ArrayList<>();

    private Operation(String name) {
      this.name = name;
    }

    void add(Effect effect) {
      transactions.merge(
          effect.id().random(),
          effect,
          (one, other) -> one.id().attempt() > other.id().attempt() ? one : other);
    }

    private void read(String entity, long version) {
      steps.add(new Read(entity));
      reads.add(LongStream.rangeClosed(1, version).boxed().toList());
    }
  }

  private final List<Operation> operations = new ArrayList<>();
  private final Map<String, Long> versions = new TreeMap<>();

  Operation begin(String name) {
    operations.add(new Operation(name));
    return operations.get(operations.size() - 1);
  }

  private void addSteps(Operation operation, List<Visit> visits) {
    for (Visit visit : visits) {
      operation.read(visit.entity(), visit.version);
      if (visit.writes) {
        operation.steps.add(new Append(visit.entity(), visit.version + 1L));
        versions.merge(visit.entity(), visit.version + 1L, Math::max);
      }
    }
  }

  /** Comes once, at the end. */
  Optional<String> violation() {
    operations.forEach(
        operation ->
            operation
                .transactions
                .values()
                .forEach(effect -> addSteps(operation, effect.visits())));
    versions.forEach(begin("the end")::read);
    History history = new History();
    for (Operation operation : operations) {
      history
          .invoke(operation.name, "", new Serializability.Transaction(operation.steps), 0)
          .ok(operation.reads, 0);
    }
    return Serializability.violation(history, false);
  }
}
