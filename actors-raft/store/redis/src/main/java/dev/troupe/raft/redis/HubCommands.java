package dev.troupe.raft.redis;

import dev.troupe.raft.CallFailure;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.command.Blocking;
import dev.troupe.raft.redis.feed.Hub;
import dev.troupe.raft.redis.feed.Loop;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * One connection's blocking commands, and others whose reply does not come from the group. Such a
 * command begins once all replies before it are written, and nothing behind it is decoded until it
 * ends. Belongs to the connection's event loop.
 */
final class HubCommands {
  private final RedisConnection connection;
  private final ClientState client;
  private final Front front;
  private final Loop loop;
  private final Hub hub;
  private Runnable next; // a command that waits for the replies before it
  private Runnable cancel; // of a command that is blocked
  private boolean busy;
  private boolean gone;
  private boolean expectsElement;

  HubCommands(RedisConnection connection, EventExecutor executor) {
    this.connection = connection;
    this.client = connection.client();
    this.front = connection.front();
    this.loop = new EventLoopOfHub(executor);
    this.hub = front.hub(loop);
  }

  /** True from a command's decoding to its reply. */
  boolean isBusy() {
    return busy;
  }

  /** Begins the command, or fails it with one before it. True if there was one. */
  boolean begin(boolean behindFailure) {
    Runnable command = next;
    next = null;
    if (command != null && behindFailure) {
      finish(Failures.reply(CallFailure.EARLIER_CALL_FAILED));
    } else if (command != null) {
      command.run();
    }
    return command != null;
  }

  private void finish(byte[] reply) {
    busy = false;
    if (reply != null) {
      connection.reply(reply);
    }
    connection.wake();
  }

  void block(CommandSpec spec, Blocking command) {
    busy = true;
    next =
        () -> {
          client.blocked = true;
          front.blocked.incrementAndGet();
          cancel =
              hub.block(
                  command,
                  expectsElement,
                  outcome -> loop.execute(() -> onOutcome(spec, command, outcome)));
        };
  }

  private void onOutcome(CommandSpec spec, Blocking command, Hub.Outcome outcome) {
    cancel = null;
    client.blocked = false;
    front.blocked.decrementAndGet();
    byte[] reply = outcome.failure() == null ? outcome.reply() : Failures.reply(outcome.failure());
    expectsElement = reply != null && reply[0] != '-' && !Resp.isNull(reply);
    if (reply != null && reply[0] == '-') {
      front.stats.of(spec).failed.increment();
    }
    if (gone && expectsElement) {
      hub.giveBack(command, reply);
    }
    finish(gone ? null : reply);
  }

  /** Ends a blocked command as soon as no element can be lost by that. */
  void stopWaiting() {
    if (cancel != null) {
      cancel.run();
      cancel = null;
    }
  }

  /**
   * A blocked client that sends no more is most likely dead, so it gets no element, as in Redis.
   */
  boolean abandonIfBlocked() {
    gone |= client.blocked;
    stopWaiting();
    return client.blocked;
  }

  /** For a reply that comes from another thread, and is never a failure; null adds none. */
  void await(Supplier<CompletionStage<byte[]>> reply) {
    busy = true;
    next = () -> reply.get().thenAcceptAsync(this::finish, loop);
  }

  /** The connection is gone. */
  void close() {
    gone = true;
    next = null;
    stopWaiting();
  }
}
