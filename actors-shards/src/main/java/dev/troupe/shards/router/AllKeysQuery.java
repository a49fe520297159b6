package dev.troupe.shards.router;

import dev.troupe.raft.kv.Databases;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.ReplyWalk;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.Slots;
import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Survey;
import dev.troupe.shards.protocol.ShardMessage.Surveyed;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * One query about all keys of some shards, such as DBSIZE or SCAN. Each shard counts once, with all
 * writes that were acknowledged before; but the groups answer at different moments.
 */
final class AllKeysQuery {
  private static final byte[] TOO_LARGE =
      Resp.error("ERR the reply would be over the limit troupe.kv.max-reply-bytes");
  private static final byte[] LAST_PAGE =
      Resp.array(List.of(Resp.bulk("0"), Resp.array(List.of())));

  private final GroupCalls calls;
  private final Job job;
  private final Executor later;
  private final Consumer<ShardMessage> then;
  private final Map<String, Long> firstVersions = new HashMap<>();

  AllKeysQuery(GroupCalls calls, Job job, Executor later, Consumer<ShardMessage> then) {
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
    long wanted = job.op() == KvOp.SCAN ? shardsOfPage() : job.wholeShards;
    // Both groups of a transfer are asked: a frozen shard is current only while the other lacks it.
    calls.askAll(
        groups,
        group -> new Survey(job.first.operation().command(), wanted),
        job.deadline(),
        Surveyed.class,
        answers -> onAnswers(answers, wanted),
        then);
  }

  /** The next wanted shard from the cursor on, and the wanted ones behind it in the same group. */
  private long shardsOfPage() {
    int slot = (int) Math.min(job.first.command().number() >>> Integer.SIZE, Slots.COUNT - 1);
    int[] left = Shards.each(wantedFrom(Shards.ofSlot(slot)));
    Groups groups = calls.groups();
    long shards = 0;
    for (int i = 0; i < left.length; i++) {
      if (i > 0 && !groups.owner(left[i]).equals(groups.owner(left[0]))) {
        break;
      }
      shards |= Shards.bit(left[i]);
    }
    return shards;
  }

  private long wantedFrom(int shard) {
    return shard == Shards.COUNT ? 0 : job.wholeShards & (Shards.ALL << shard);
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
    if (eachOnce && settled && (job.op() != KvOp.SCAN || parts.size() <= 1)) {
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
      case DBSIZE, COUNT_IN_SLOT ->
          Resp.integer(replies.stream().mapToLong(reply -> new ReplyWalk(reply).step()).sum());
      case KEYS -> allKeys(replies);
      case DATABASES -> sums(replies);
      case KEYS_IN_SLOT -> joined(replies);
      case SCAN -> replies.isEmpty() ? LAST_PAGE : page(replies.get(0), shards);
      default ->
          anyKey(replies.stream().filter(reply -> !Arrays.equals(reply, Resp.NULL)).toList());
    };
  }

  private byte[] allKeys(List<byte[]> replies) {
    long limit = job.first.command().number();
    if (limit > 0 && replies.stream().mapToLong(reply -> reply.length).sum() > limit) {
      return TOO_LARGE;
    }
    return joined(replies);
  }

  private static byte[] sums(List<byte[]> replies) {
    List<List<byte[]>> counts = replies.stream().map(ReplyWalk::elements).toList();
    return Resp.array(
        IntStream.range(0, 2 * Databases.COUNT)
            .mapToObj(
                i ->
                    Resp.integer(
                        counts.stream().mapToLong(its -> new ReplyWalk(its.get(i)).step()).sum()))
            .toList());
  }

  private static byte[] joined(List<byte[]> replies) {
    return Resp.array(
        replies.stream().flatMap(reply -> ReplyWalk.elements(reply).stream()).toList());
  }

  private byte[] page(byte[] reply, long shards) {
    int nextShard =
        Long.numberOfTrailingZeros(wantedFrom(Long.SIZE - Long.numberOfLeadingZeros(shards)));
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
