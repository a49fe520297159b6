package dev.troupe.raft.redis;

import dev.troupe.raft.CallFailure;
import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.redis.feed.Hub;
import dev.troupe.raft.redis.feed.Loop;
import dev.troupe.raft.redis.feed.Subscriber;
import dev.troupe.raft.redis.feed.Topic;
import dev.troupe.raft.redis.feed.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One connection's subscriptions. A change waits until the node has handed over all earlier
 * messages, and is confirmed once PUBLISH counts it. Belongs to the connection's event loop.
 */
final class ClientSubscriber implements Subscriber {
  /** The memory of a subscription beside its name, here and in the hub. */
  private static final int TOPIC_OVERHEAD = 256;

  private static final long MAX_TOPIC_BYTES = 64 << 20;

  private final RedisConnection connection;
  private final ClientState client;
  private final Front front;
  private final Loop loop;
  private final Hub hub;
  private final Topics topics;
  private final Budget.Kept kept;
  private List<byte[]> early; // messages that wait for a confirmation; null if none is due
  private long earlyBytes;
  private boolean gone;

  ClientSubscriber(RedisConnection connection, Loop loop) {
    this.connection = connection;
    this.client = connection.client();
    this.front = connection.front();
    this.kept = front.budget.keptBy(client.login);
    this.loop = loop;
    this.hub = front.hub(loop);
    this.topics = client.atSentinelPort ? front.sentinel.topics() : hub.topics();
  }

  void subscribe(List<Topic> wanted) throws CommandException {
    long bytes = wanted.stream().mapToLong(ClientSubscriber::bytes).sum();
    if (kept.bytes() + bytes > MAX_TOPIC_BYTES) {
      throw new CommandException(
          "ERR a connection's subscriptions take at most 64 MiB, with 256 bytes for each");
    }
    Optional<String> refusal = kept.refusal(bytes);
    if (refusal.isPresent()) {
      throw new CommandException(refusal.get());
    } else if (client.atSentinelPort) {
      wanted.forEach(topic -> topics.add(topic, this));
      confirm(wanted);
    } else {
      connection.hubCommands().await(() -> begin(wanted));
    }
  }

  /** Completes with an error, or with null after the confirmations. */
  private CompletableFuture<byte[]> begin(List<Topic> wanted) {
    CompletableFuture<byte[]> reply = new CompletableFuture<>();
    Runnable release = front.pendingSubscriptions.add(loop);
    long deadline = deadline();
    catchUp(
        wanted,
        deadline,
        effective -> {
          if (effective) {
            early = new ArrayList<>();
            report(wanted, deadline, () -> onCounted(wanted, reply));
          } else {
            reply.complete(Failures.reply(CallFailure.NO_LEADER));
          }
        });
    return reply.whenComplete((any, never) -> release.run());
  }

  private void onCounted(List<Topic> wanted, CompletableFuture<byte[]> reply) {
    if (gone) {
      leave(wanted);
    } else {
      confirm(wanted);
      early.forEach(connection::push);
    }
    front.budget.add(-earlyBytes);
    earlyBytes = 0;
    early = null;
    reply.complete(null);
  }

  private void confirm(List<Topic> wanted) {
    for (Topic topic : wanted) {
      kept.add(client.topics(topic.isPattern()).add(topic) ? bytes(topic) : 0);
      Subscriptions.confirm(connection, topic.isPattern() ? "psubscribe" : "subscribe", topic);
    }
  }

  /** Ends subscriptions; {@code each} and then {@code last} add the replies. */
  void unsubscribe(List<Topic> named, Consumer<Topic> each, Runnable last) {
    Runnable leave = () -> named.forEach(topic -> topics.remove(topic, this));
    Runnable confirm =
        () -> {
          for (Topic topic : named) {
            kept.add(client.topics(topic.isPattern()).remove(topic) ? -bytes(topic) : 0);
            each.accept(topic);
          }
          last.run();
        };
    if (client.atSentinelPort || named.stream().noneMatch(this::has)) {
      leave.run();
      confirm.run();
    } else {
      connection.hubCommands().await(() -> end(named, leave, confirm));
    }
  }

  private CompletableFuture<byte[]> end(List<Topic> named, Runnable leave, Runnable confirm) {
    CompletableFuture<byte[]> reply = new CompletableFuture<>();
    long deadline = deadline();
    catchUp(
        List.of(),
        deadline,
        any -> {
          leave.run();
          report(named, deadline, () -> reply.complete(null));
        });
    return reply.whenComplete((any, never) -> confirm.run());
  }

  private long deadline() {
    return System.nanoTime() + front.settings.requestTimeout().toNanos();
  }

  /** Adds the topics behind all messages that are committed now; tells whether that was in time. */
  private void catchUp(List<Topic> added, long deadline, Consumer<Boolean> then) {
    Consumer<Boolean> onAttempt =
        done -> {
          if (done || gone || deadline - System.nanoTime() <= 0) {
            then.accept(done);
          } else {
            catchUp(added, deadline, then);
          }
        };
    hub.subscribe(this, added, done -> loop.execute(() -> onAttempt.accept(done)));
  }

  /** The change holds without its report, so the deadline ends the wait and fails nothing. */
  private void report(List<Topic> changed, long deadline, Runnable then) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    Runnable cancelTimer =
        loop.after((deadline - System.nanoTime()) / 1_000_000, () -> over.complete(null));
    front.reports().report(changed, () -> over.complete(null));
    var unused = over.thenRun(cancelTimer).thenRun(() -> loop.execute(then));
  }

  List<Topic> all() {
    return Stream.concat(client.channels.stream(), client.patterns.stream()).toList();
  }

  private boolean has(Topic topic) {
    return client.topics(topic.isPattern()).contains(topic);
  }

  private void leave(List<Topic> some) {
    some.forEach(topic -> topics.remove(topic, this));
    if (!client.atSentinelPort && !some.isEmpty()) {
      front.reports().report(some, () -> {});
    }
  }

  private static long bytes(Topic topic) {
    return (long) TOPIC_OVERHEAD + topic.name().length();
  }

  @Override
  public void onMessage(Topic topic, byte[] resp3, byte[] resp2) {
    loop.execute(
        () -> {
          byte[] message = client.isResp2() ? resp2 : resp3;
          if (early != null && !gone) {
            early.add(message);
            earlyBytes += message.length;
            front.budget.add(message.length);
            connection.limitMessages(earlyBytes);
          } else if (has(topic)) {
            connection.push(message);
          }
        });
  }

  @Override
  public void onGap() {
    loop.execute(
        () -> {
          if (client.isSubscribed() || early != null) {
            connection.close("this node has missed messages", false);
          }
        });
  }

  /** The connection is gone. */
  void close() {
    gone = true;
    leave(all());
    client.channels.clear();
    client.patterns.clear();
    kept.add(-kept.bytes());
  }
}
