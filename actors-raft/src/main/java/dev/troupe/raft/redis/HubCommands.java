package dev.troupe.raft.redis;

import dev.troupe.raft.CallFailure;
import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.command.Blocking;
import dev.troupe.raft.redis.feed.Hub;
import dev.troupe.raft.redis.feed.Loop;
import dev.troupe.raft.redis.feed.Subscriber;
import dev.troupe.raft.redis.feed.Topic;
import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One connection's blocking commands and subscriptions, which the {@link Hub} answers. Such a
 * command begins once all replies before it are written, and nothing behind it is decoded until it
 * ends. Belongs to the connection's event loop.
 */
final class HubCommands implements Subscriber {
  /** The memory of a subscription beside its name, here and in the hub. */
  private static final int TOPIC_OVERHEAD = 256;

  private static final long MOST_TOPIC_BYTES = 64 << 20;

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
  private long topicBytes;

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

  /** For a reply that comes from another thread, and is never a failure. */
  void await(Supplier<CompletionStage<byte[]>> reply) {
    busy = true;
    next = () -> reply.get().thenAcceptAsync(this::finish, loop);
  }

  void subscribe(List<Topic> topics) throws CommandException {
    long bytes = topics.stream().mapToLong(HubCommands::bytes).sum();
    if (topicBytes + bytes > MOST_TOPIC_BYTES) {
      throw new CommandException(
          "ERR a connection's subscriptions take at most 64 MiB, with 256 bytes for each");
    } else if (front.budget.refuses(topicBytes + bytes)) {
      throw new CommandException(Failures.USED_UP);
    }
    busy = true;
    next =
        () -> hub.subscribe(this, topics, done -> loop.execute(() -> onSubscribed(topics, done)));
  }

  private void onSubscribed(List<Topic> topics, boolean effective) {
    if (gone) {
      topics.forEach(topic -> hub.topics().remove(topic, this));
    } else if (effective) {
      for (Topic topic : topics) {
        count(client.topics(topic.isPattern()).add(topic) ? bytes(topic) : 0);
        Subscriptions.confirm(connection, topic.isPattern() ? "psubscribe" : "subscribe", topic);
      }
    }
    finish(effective || gone ? null : Failures.reply(CallFailure.NO_LEADER));
  }

  void unsubscribe(Topic topic) {
    if (client.topics(topic.isPattern()).remove(topic)) {
      count(-bytes(topic));
      hub.topics().remove(topic, this);
    }
  }

  void unsubscribeAll() {
    Stream.concat(client.channels.stream(), client.patterns.stream())
        .toList()
        .forEach(this::unsubscribe);
  }

  private static long bytes(Topic topic) {
    return (long) TOPIC_OVERHEAD + topic.name().length();
  }

  private void count(long bytes) {
    topicBytes += bytes;
    front.budget.add(bytes);
  }

  @Override
  public void onMessage(Topic topic, byte[] resp3, byte[] resp2) {
    loop.execute(
        () -> {
          if (client.topics(topic.isPattern()).contains(topic)) {
            connection.push(client.isResp2() ? resp2 : resp3);
          }
        });
  }

  @Override
  public void onGap() {
    loop.execute(
        () -> {
          if (client.isSubscribed()) {
            connection.close("this node has missed messages", false);
          }
        });
  }

  /** The connection is gone. */
  void close() {
    gone = true;
    next = null;
    stopWaiting();
    unsubscribeAll();
  }
}
