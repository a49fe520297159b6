package dev.troupe.raft.redis.feed;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.kv.KvCommand;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Asks the store, and hands each outcome to the hub's loop. */
record StoreCalls(GroupClient store, Loop loop) {
  /** The time between a failed call and the next. */
  static final long RETRY_MILLIS = 100;

  private static final Duration READ_LIMIT = Duration.ofSeconds(5);

  /**
   * The client sends a write again under its number for so long, at whichever leader, and the group
   * executes it once (Raft, §8). So a pop learns its outcome after all but a long outage.
   */
  private static final Duration WRITE_LIMIT = Duration.ofSeconds(60);

  void ask(byte[] command, Consumer<byte[]> onReply, Consumer<CallFailure> onFailure) {
    boolean reads = KvCommand.op(command).isQuery();
    store.submit(
        new Call(reads ? Call.Kind.READ : Call.Kind.WRITE, command) {
          @Override
          public long timeLeft(long usual) {
            return (reads ? READ_LIMIT : WRITE_LIMIT).toNanos();
          }

          @Override
          protected void onReply(byte[] reply) {
            loop.execute(() -> onReply.accept(reply));
          }

          @Override
          protected void onFailure(CallFailure failure) {
            loop.execute(() -> onFailure.accept(failure));
          }
        });
  }

  /** Repeats a query until it has an answer that is no error, or is not wanted any more. */
  void insist(byte[] query, BooleanSupplier wanted, Consumer<byte[]> onReply) {
    if (wanted.getAsBoolean()) {
      Runnable again = () -> loop.after(RETRY_MILLIS, () -> insist(query, wanted, onReply));
      ask(
          query,
          reply -> {
            if (reply[0] == '-') {
              again.run();
            } else if (wanted.getAsBoolean()) {
              onReply.accept(reply);
            }
          },
          failure -> again.run());
    }
  }
}
