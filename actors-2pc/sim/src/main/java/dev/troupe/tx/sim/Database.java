package dev.troupe.tx.sim;

import dev.troupe.testkit.judge.BankJudge.Transfer;
import dev.troupe.testkit.judge.Serializability.Step;
import dev.troupe.testkit.sim.JournalStalls;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * What {@link Load} asks of a system. Values are text; a key that is not there has the empty one.
 */
public interface Database {
  List<String> ACCOUNTS = List.of("a0", "a1", "a2", "a3");
  List<String> LISTS = List.of("l0", "l1", "l2", "l3");

  /** What an account holds that is not there, so that keys come and go. */
  long OPENING = 3;

  World world();

  /** The stalls of its event-sourced actors, if it has any. */
  default Optional<JournalStalls> stalls() {
    return Optional.empty();
  }

  /** False if nothing was moved. */
  CompletionStage<Boolean> transfer(String node, Transfer transfer);

  /** The values of {@link #ACCOUNTS}. */
  CompletionStage<List<String>> accounts(String node);

  /** The value for each read. An append adds its element and a blank. */
  CompletionStage<List<String>> run(String node, List<Step> steps);

  /** Whether the operation may have taken effect; empty for a failure that must not occur. */
  Optional<Boolean> mayHaveHappened(Throwable failure);

  /** How many calls the load's next step makes at its node. */
  default int callsAtOnce() {
    return 1;
  }

  /** What an operator does now and then. */
  default void operate() {}

  /** Runs until nothing is in doubt or on the move, and judges what only this system has. */
  void settle();

  static long balance(String value) {
    return value.isEmpty() ? OPENING : Long.parseLong(value);
  }
}
