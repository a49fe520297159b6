package dev.troupe.frangipani.workstation;

import java.util.function.Consumer;

/**
 * The work of one call. It may be begun several times, and is abandoned wherever it lacks a lock or
 * a block: its effects go through the transaction.
 */
public interface Operation<T> {
  T run(Transaction tx);

  default boolean mayRun(Mount mount) {
    return mount.isUsable();
  }

  default void execute(Mount mount, Call<T> call) {
    new Execution<>(mount, call, this).attempt();
  }

  static Operation<Void> of(Consumer<Transaction> work) {
    return tx -> {
      work.accept(tx);
      return null;
    };
  }
}
