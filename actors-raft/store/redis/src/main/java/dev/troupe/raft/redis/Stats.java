package dev.troupe.raft.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.KvUsage;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** What one server counts for INFO. Safe for use by any thread. */
final class Stats {

  /** The counts of one command. */
  static final class OfCommand {
    final LongAdder calls = new LongAdder();
    final LongAdder nanos = new LongAdder();
    final LongAdder rejected = new LongAdder();
    final LongAdder failed = new LongAdder();

    void answered(byte[] reply, long afterNanos) {
      nanos.add(afterNanos);
      if (reply[0] == '-') {
        failed.increment();
      }
    }
  }

  /** Scripts can make up error codes. */
  private static final int MOST_CODES = 128;

  private static final int LONGEST_CODE = 32;

  final LongAdder accepted = new LongAdder();
  final LongAdder refused = new LongAdder();
  final LongAdder commands = new LongAdder();
  final LongAdder errors = new LongAdder();
  final LongAdder bytesIn = new LongAdder();
  final LongAdder bytesOut = new LongAdder();
  final Map<String, OfCommand> byCommand = new ConcurrentHashMap<>();
  final Map<String, Long> byErrorCode = new ConcurrentHashMap<>();

  // The member's counts when these began.
  final long hitsBefore;
  final long missesBefore;
  final long expiredBefore;

  private long sampledNanos = System.nanoTime();
  private long sampledCommands;
  private long perSecond;

  Stats(KvUsage usage) {
    hitsBefore = usage.hits();
    missesBefore = usage.misses();
    expiredBefore = usage.expired();
  }

  OfCommand of(CommandSpec spec) {
    return byCommand.computeIfAbsent(spec.name(), name -> new OfCommand());
  }

  void written(byte[] reply) {
    bytesOut.add(reply.length);
    if (reply[0] == '-') {
      errors.increment();
      int length = 0;
      while (length < LONGEST_CODE
          && (Character.isLetterOrDigit(reply[1 + length]) || reply[1 + length] == '_')) {
        length++;
      }
      String code = length == 0 ? "ERR" : new String(reply, 1, length, ISO_8859_1);
      if (byErrorCode.size() < MOST_CODES || byErrorCode.containsKey(code)) {
        byErrorCode.merge(code, 1L, Long::sum);
      }
    }
  }

  /** To be called once a second. */
  synchronized void sample() {
    long now = System.nanoTime();
    long count = commands.sum();
    perSecond = Math.round(1e9 * (count - sampledCommands) / Math.max(1, now - sampledNanos));
    sampledNanos = now;
    sampledCommands = count;
  }

  synchronized long perSecond() {
    return perSecond;
  }
}
