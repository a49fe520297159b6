package dev.troupe.craq.chain;

import dev.troupe.craq.protocol.Write;
import java.util.ArrayDeque;
import java.util.List;

/** The committed writes that a tail keeps until its joiner has fetched them. */
final class Backlog {
  /** A joiner that is further behind begins again. */
  private static final long MAX_BYTES = 8 << 20;

  private final ArrayDeque<Write> writes = new ArrayDeque<>();
  private long bytes;

  void add(Write write) {
    writes.add(write);
    bytes += write.size();
    while (bytes > MAX_BYTES) {
      bytes -= writes.remove().size();
    }
  }

  /** Forgets the writes up to a number, and returns the next ones; null if those are gone. */
  List<Write> after(long number, long committed, long batchBytes) {
    while (!writes.isEmpty() && writes.peek().number() <= number) {
      bytes -= writes.remove().size();
    }
    long first = writes.isEmpty() ? committed + 1 : writes.peek().number();
    return first == number + 1 ? Write.batch(writes, batchBytes) : null;
  }

  void clear() {
    writes.clear();
    bytes = 0;
  }
}
