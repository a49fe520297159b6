package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.scratch.ScratchFile;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.net.NodeClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The queue of batches between a query and its client. What the client has not fetched lies in a
 * temporary file, so that a slow one holds neither an engine nor a snapshot.
 */
final class Spool {
  final long number;
  private final KryoCodec codec;
  private final NodeClock clock;
  private final ScratchFile file;
  private final Job query;
  private long readAt;
  private long writeAt;
  private Job waiting;
  private boolean finished;
  private volatile SqlException failure;
  private volatile boolean awaitsClient = true;
  private volatile long usedAt;

  Spool(long number, Job query, ScratchFile file, KryoCodec codec, NodeClock clock) {
    this.number = number;
    this.query = query;
    this.file = file;
    this.codec = codec;
    this.clock = clock;
    this.usedAt = clock.monotonicNanos();
  }

  /**
   * Adds a batch. Without space on the disk it waits for a client that is never idle for so long.
   */
  void add(List<List<Object>> rows, Duration timeout) {
    SqlResult batch = new SqlResult(List.of(), rows, 0, 0);
    Job fetch = storeUnlessAwaited(batch, timeout);
    if (fetch != null) {
      fetch.reply(new Outcome.Done(fetch.call.context(), List.of(batch)));
    }
  }

  private synchronized Job storeUnlessAwaited(SqlResult batch, Duration timeout) {
    if (failure != null) {
      throw failure;
    } else if (waiting == null) {
      try {
        store(codec.toBytes(batch));
      } catch (SqlException noSpace) {
        awaitFetch(timeout, noSpace);
      }
    }
    return takeWaiting();
  }

  private void store(byte[] bytes) {
    file.write(writeAt, ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
    file.write(writeAt + Integer.BYTES, bytes);
    writeAt += Integer.BYTES + bytes.length;
  }

  private void awaitFetch(Duration timeout, SqlException noSpace) {
    try {
      while (waiting == null && failure == null && !isIdleFor(timeout)) {
        wait(SqlHost.TICK.toMillis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (waiting == null) {
      throw noSpace;
    }
  }

  private synchronized Job takeWaiting() {
    Job fetch = waiting;
    if (fetch != null) {
      waiting = null;
      usedAt = clock.monotonicNanos();
      awaitsClient = true;
    }
    return fetch;
  }

  /** Answers with the next batch as soon as there is one. */
  void fetch(Job fetch) {
    try {
      nextOrWait(fetch).ifPresent(it -> fetch.reply(new Outcome.Done(fetch.call.context(), it)));
    } catch (SqlException e) {
      fetch.reply(fetch.failure(e));
    }
  }

  private synchronized Optional<List<SqlResult>> nextOrWait(Job fetch) {
    usedAt = clock.monotonicNanos();
    if (failure != null) {
      throw failure;
    } else if (readAt < writeAt) {
      return Optional.of(
          List.of(
              (SqlResult) codec.fromBytes(take(ByteBuffer.wrap(take(Integer.BYTES)).getInt()))));
    } else if (finished) {
      return Optional.of(List.of());
    }
    readAt = 0;
    writeAt = 0;
    waiting = fetch;
    awaitsClient = false;
    notifyAll();
    return Optional.empty();
  }

  private byte[] take(int length) {
    byte[] bytes = new byte[length];
    file.read(readAt, bytes, length);
    readAt += length;
    return bytes;
  }

  /** No batch follows. */
  void finish() {
    synchronized (this) {
      finished = true;
    }
    Optional.ofNullable(takeWaiting()).ifPresent(this::fetch);
  }

  /** Frees the unread rows, and tells the client why. */
  void fail(SqlException why) {
    synchronized (this) {
      failure = failure == null ? why : failure;
      file.clear();
      notifyAll();
    }
    finish();
  }

  /** Also stops the query. */
  void cancel(SqlException why) {
    fail(why);
    query.cancelled = true;
  }

  boolean isIdleFor(Duration time) {
    return awaitsClient && clock.monotonicNanos() - usedAt >= time.toNanos();
  }
}
