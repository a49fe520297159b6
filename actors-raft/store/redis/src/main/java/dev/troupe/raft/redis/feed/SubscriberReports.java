package dev.troupe.raft.redis.feed;

import dev.troupe.raft.GroupClient;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.events.SubscriberCounts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps a node's part of the {@link SubscriberCounts} current. One round of reports is under way at
 * a time, and the changes of that time make the next. Any thread may call.
 */
public final class SubscriberReports {
  private static final long RENEW_MILLIS = SubscriberCounts.LEASE_MILLIS / 5;
  private static final int REPORT_BYTES = 64 << 10;

  private final StoreCalls calls;
  private final Loop loop;
  private final Topics topics;
  private final long node;
  private final Set<Topic> changed = new LinkedHashSet<>();
  private final List<Runnable> waiting = new ArrayList<>();
  private long sequence;
  private boolean reporting;
  private boolean renewing;

  /**
   * Reports under the number {@code node}, which no other node has, nor this one after a restart.
   */
  public SubscriberReports(GroupClient store, Loop loop, Topics topics, long node) {
    this.calls = new StoreCalls(store, loop);
    this.loop = loop;
    this.topics = topics;
    this.node = node;
  }

  /** Runs the action once the store has these topics' counts, or has not taken them. */
  public void report(Collection<Topic> some, Runnable then) {
    loop.execute(
        () -> {
          changed.addAll(some);
          waiting.add(then);
          beginRound();
          if (!renewing) {
            renewing = true;
            loop.after(RENEW_MILLIS, this::renew);
          }
        });
  }

  private void beginRound() {
    if (!reporting && !(changed.isEmpty() && waiting.isEmpty())) {
      reporting = true;
      List<Topic> round = List.copyOf(changed);
      List<Runnable> served = List.copyOf(waiting);
      changed.clear();
      waiting.clear();
      send(round, round.iterator(), served);
    }
  }

  private void send(List<Topic> round, Iterator<Topic> left, List<Runnable> served) {
    if (!left.hasNext()) {
      endRound(served);
      return;
    }
    List<byte[]> counts = new ArrayList<>();
    for (int bytes = 0; bytes < REPORT_BYTES && left.hasNext(); ) {
      Topic topic = left.next();
      counts.add(
          SubscriberCounts.count(topic.name(), topic.isPattern(), topics.subscribers(topic)));
      bytes += counts.get(counts.size() - 1).length;
    }
    calls.ask(
        SubscriberCounts.report(node, ++sequence, counts),
        reply -> {
          onReply(reply);
          send(round, left, served);
        },
        failure -> {
          changed.addAll(round);
          changed.addAll(topics.all());
          loop.after(StoreCalls.RETRY_MILLIS, () -> endRound(served));
        });
  }

  private void endRound(List<Runnable> served) {
    reporting = false;
    served.forEach(Runnable::run);
    beginRound();
  }

  private void onReply(byte[] reply) {
    if (Arrays.equals(reply, Resp.integer(0))) {
      reportAll();
    }
  }

  private void reportAll() {
    changed.addAll(topics.all());
    beginRound();
  }

  /** It waits for no earlier reply, so the lease lasts through a long entry of the log. */
  private void renew() {
    renewing = !topics.isEmpty();
    if (renewing) {
      loop.after(RENEW_MILLIS, this::renew);
      calls.ask(SubscriberCounts.report(node, 0, List.of()), this::onReply, lost -> reportAll());
    }
  }
}
