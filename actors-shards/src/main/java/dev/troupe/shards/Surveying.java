package dev.troupe.shards;

import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.ReplyWalk;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.Slots;
import dev.troupe.shards.ShardMessage.Survey;
import dev.troupe.shards.ShardMessage.Surveyed;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * One DBSIZE, KEYS, SCAN or RANDOMKEY. Each shard counts once, with all writes that were
 * acknowledged before; but the groups answer at different moments.
 */
final class Surveying {
  private static final byte[] TOO_LARGE =
      Resp.error("ERR the reply would be over the limit troupe.kv.max-reply-bytes");

  private final GroupCalls calls;
  private final Job job;
  private final Executor later;
  private final Consumer<ShardMessage> then;
  private final Map<String, Long> firstVersions = new HashMap<>();

  Surveying(GroupCalls calls, Job job, Executor later, Consumer<ShardMessage> then) {
    this.calls = calls;
    this.job = job;
    this.later = later;
    this.then = then;
  }

  void ask() {
    if (!job.ended) {
      calls.withGroups(job.deadline(), this::askAll, then);
    }
  }

  private void askAll(Set<String> groups) {
    long wanted = job.op() == KvOp.SCAN ? shardsOfPage() : Shards.ALL;
    // Both groups of a transfer are asked: a frozen shard is current only while the other lacks it.
    calls.askAll(
        groups,
        group -> new Survey(job.first.operation().command(), wanted),
        job.deadline(),
        Surveyed.class,
        answers -> onAnswers(answers, wanted),
        then);
  }

  /** The cursor's shard, and those behind it in the same group. */
  private long shardsOfPage() {
    int first =
        Shards.ofSlot(
            (int) Math.min(job.first.command().number() >>> Integer.SIZE, Slots.COUNT - 1));
    String owner = calls.groups().owner(first);
    long shards = Shards.bit(first);
    for (int next = first + 1;
        next < Shards.COUNT && calls.groups().owner(next).equals(owner);
        next++) {
      shards |= Shards.bit(next);
    }
    return shards;
  }

  private void onAnswers(Map<String, Surveyed> answers, long wanted) {
    answers.forEach((group, answer) -> firstVersions.putIfAbsent(group, answer.version()));
    List<Surveyed> parts = answers.values().stream().filter(part -> part.shards() != 0).toList();
    boolean eachOnce =
        parts.stream().mapToLong(Surveyed::shards).reduce(0, (a, b) -> a | b) == wanted
            && parts.stream().mapToInt(part -> Long.bitCount(part.shards())).sum()
                == Long.bitCount(wanted);
    // A transaction that held locks at the first round may be acknowledged, and not applied yet.
    boolean settled =
        answers.keySet().stream()
            .allMatch(group -> answers.get(group).oldestLock() > firstVersions.get(group));
    if (eachOnce && settled && (job.op() != KvOp.SCAN || parts.size() == 1)) {
      then.accept(Job.reply(merge(parts.stream().map(Surveyed::reply).toList(), wanted)));
    } else {
      later.execute(this::ask);
    }
  }

  private byte[] merge(List<byte[]> replies, long shards) {
    for (byte[] reply : replies) {
      if (reply[0] == '-') {
        return reply;
      }
    }
    return switch (job.op()) {
      case DBSIZE ->
          Resp.integer(replies.stream().mapToLong(reply -> new ReplyWalk(reply).step()).sum());
      case KEYS -> allKeys(replies);
      case SCAN -> page(replies.get(0), Long.SIZE - Long.numberOfLeadingZeros(shards));
      default ->
          anyKey(replies.stream().filter(reply -> !Arrays.equals(reply, Resp.NULL)).toList());
    };
  }

  private byte[] allKeys(List<byte[]> replies) {
    long limit = job.first.command().number();
    if (limit > 0 && replies.stream().mapToLong(reply -> reply.length).sum() > limit) {
      return TOO_LARGE;
    }
    return Resp.array(
        replies.stream().flatMap(reply -> ReplyWalk.elements(reply).stream()).toList());
  }

  private static byte[] page(byte[] reply, int nextShard) {
    List<byte[]> page = ReplyWalk.elements(reply);
    if (nextShard == Shards.COUNT || !Arrays.equals(page.get(0), Resp.bulk("0"))) {
      return reply;
    }
    long cursor = (long) Shards.firstSlot(nextShard) << Integer.SIZE;
    return Resp.array(List.of(Resp.bulk(Long.toString(cursor)), page.get(1)));
  }

  private byte[] anyKey(List<byte[]> keys) {
    return keys.isEmpty()
        ? Resp.NULL
        : keys.get(Math.floorMod(job.first.command().number(), keys.size()));
  }
}
