package dev.troupe.vmft;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * The guests of the whole cluster. Safe for all threads. A call that fails does so with a {@link
 * VmException}. A change completes when it is durable; {@link #await} waits for its effect.
 */
public interface Guests {
  /**
   * Checks and stores a program, and starts a guest of it.
   *
   * @param program a WebAssembly module for WASI preview 1, with its listener as descriptor 3
   */
  CompletionStage<GuestStatus> run(GuestSpec spec, byte[] program);

  /** All guests, in the order of their names. */
  CompletionStage<List<GuestStatus>> list();

  /** One guest. */
  CompletionStage<GuestStatus> status(String name);

  /**
   * The first status that meets the condition, such as {@link GuestStatus#isReady}. Fails if the
   * guest has exited or failed instead, or after the limit.
   */
  CompletionStage<GuestStatus> await(String name, Predicate<GuestStatus> condition, Duration limit);

  /**
   * The guest's standard output and error, of which the last 64 KiB are kept.
   *
   * @param from 0, or the {@code next} of an earlier answer
   */
  CompletionStage<GuestLog> logs(String name, long from);

  /**
   * Moves the primary, with its memory and connections.
   *
   * @param node empty for the backup's node, or any other if there is no backup
   */
  CompletionStage<GuestStatus> move(String name, Optional<String> node);

  /** Closes the guest's ports, resets its connections, and has its copies write a checkpoint. */
  CompletionStage<GuestStatus> stop(String name);

  /**
   * Lets a stopped guest go on. One that has failed, or exited with a code other than 0, goes back
   * to its last checkpoint if it has one. Any other that has ended begins anew. Its status says
   * which.
   */
  CompletionStage<GuestStatus> start(String name);

  /** As {@link #start}, but refused if the guest would begin with an empty memory. */
  default CompletionStage<GuestStatus> startFromCheckpoint(String name) {
    throw new UnsupportedOperationException("startFromCheckpoint");
  }

  /** Lets a guest that does not run begin with an empty memory, and gives up its checkpoints. */
  default CompletionStage<GuestStatus> startEmpty(String name) {
    throw new UnsupportedOperationException("startEmpty");
  }

  /**
   * Gives up the guest's copies, so that {@link #start} can go back to a checkpoint. Refused unless
   * their nodes are silent. A copy that is only cut off still answers at its own node's gateway.
   */
  CompletionStage<GuestStatus> abandon(String name);

  /** Ends a guest, and deletes its checkpoints. Gives its last status. */
  CompletionStage<GuestStatus> remove(String name);
}
