package dev.troupe.gfs;

import dev.troupe.gfs.GfsWorld.User;
import dev.troupe.gfs.objects.ObjectException;
import dev.troupe.gfs.objects.ObjectProblem;
import dev.troupe.net.Failures;
import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.Linearizability;
import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Records the users' calls about objects, and judges each bucket's history as a whole. */
final class ObjectCalls {
  private record Open(SimNode node, int incarnation) {}

  /** For each user, since the judge must try the orders of all open calls. */
  private static final int MAX_OPEN = 5;

  private final Sim sim;
  private final History history = new History();
  private final List<Open> open = new ArrayList<>();
  private Counts exercised = Counts.NONE;
  private int answered;

  ObjectCalls(Sim sim) {
    this.sim = sim;
  }

  /**
   * @param what under which a success is counted
   * @param input and the call's result are those of {@link BucketModel}
   */
  void call(
      SimNode node,
      String what,
      String bucket,
      Object input,
      Function<User, CompletionStage<?>> ask) {
    sim.trace(node.name() + " asks " + bucket + " " + input);
    Open call = new Open(node, node.lives());
    open.add(call);
    GfsWorld.on(
        node,
        user -> {
          History.Operation operation = history.invoke(node.name(), bucket, input, sim.steps());
          ask.apply(user)
              .whenComplete(
                  (result, failure) -> {
                    if (!Sim.isUnwinding() && isAlive(call)) {
                      open.remove(call);
                      end(operation, what, result, Failures.cause(failure));
                    }
                  });
        });
  }

  private void end(History.Operation operation, String what, Object result, Throwable failure) {
    if (failure == null) {
      answer(operation, what, result);
    } else if (failure instanceof ObjectException declined) {
      if (what.equals(SimBucket.COPYING_JOINS)
          && declined.problem() == ObjectProblem.SOURCE_CHANGED) {
        operation.failed(
            sim.steps()); // The client may notice it before the master judges the rest.
      } else {
        answer(
            operation,
            declined.problem().name().toLowerCase(Locale.ROOT).replace('_', ' '),
            declined.problem());
      }
    } else if (!(failure instanceof GfsException refused) || refused.why() == Refusal.BAD_REQUEST) {
      sim.found("a call fails only for a fault", operation + ": " + failure);
    }
  }

  private void answer(History.Operation operation, String what, Object output) {
    operation.ok(output, sim.steps());
    answered++;
    count(what);
  }

  void count(String what) {
    exercised = exercised.plus(Counts.NONE.with(what, 1));
  }

  private static boolean isAlive(Open call) {
    return call.node.isUp() && call.node.lives() == call.incarnation;
  }

  boolean mayAsk(SimNode node) {
    return node.isUp() && Collections.frequency(open, new Open(node, node.lives())) < MAX_OPEN;
  }

  void awaitAll() {
    sim.runUntil(
        "every call has ended",
        () -> open.stream().noneMatch(ObjectCalls::isAlive),
        Duration.ofSeconds(60));
  }

  void judge() {
    Optional<String> violation = Linearizability.violation(history, new BucketModel());
    if (violation.isPresent()) {
      throw sim.failure("a bucket is linearizable", violation.get());
    }
  }

  CountedReport report() {
    return CountedReport.of(
        sim, history.size(), answered, group -> group.startsWith("user"), exercised);
  }
}
