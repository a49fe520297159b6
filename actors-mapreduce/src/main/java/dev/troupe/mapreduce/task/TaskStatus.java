package dev.troupe.mapreduce.task;

import java.nio.ByteBuffer;
import org.apache.pekko.annotation.InternalApi;

/**
 * How far a task is, in memory that it may share with another process: so it is known even of a
 * child JVM that has died, and saying it costs next to nothing for each record.
 */
@InternalApi
public final class TaskStatus {

  public static final int BYTES = 40;

  private static final int DONE = 0;
  private static final int TOTAL = 8;
  private static final int RECORD = 16;
  private static final int SIGNS = 24;
  private static final int PAUSES = 32;

  private final ByteBuffer memory;
  private long signs;

  /** The sign bit while records are hidden: their numbers then show progress, but name none. */
  private long hidden;

  public TaskStatus(ByteBuffer memory) {
    this.memory = memory;
  }

  /** In this process alone. */
  public static TaskStatus local() {
    return new TaskStatus(ByteBuffer.allocate(BYTES));
  }

  /** Before the task is handed over. */
  public void reset() {
    memory.putLong(DONE, 0);
    memory.putLong(TOTAL, 0);
    memory.putLong(RECORD, -1);
    memory.putLong(SIGNS, 0);
    memory.putLong(PAUSES, 0);
  }

  /** The task begins; no record is being worked on. */
  void begin(long total) {
    memory.putLong(DONE, 0);
    memory.putLong(TOTAL, total);
    memory.putLong(RECORD, -1);
    memory.putLong(PAUSES, 0);
    alive();
  }

  /** Whether the task has begun since {@link #reset}. */
  public boolean hasBegun() {
    return memory.getLong(SIGNS) != 0;
  }

  void done(long bytes) {
    memory.putLong(DONE, bytes);
  }

  void record(long number) {
    memory.putLong(RECORD, number | hidden);
  }

  /** Keeps a failure, and the death of the JVM, from being blamed on a record (§4.6). */
  void hideRecords(boolean hide) {
    hidden = hide ? Long.MIN_VALUE : 0;
  }

  /** Says that something goes on. */
  void alive() {
    memory.putLong(SIGNS, ++signs);
  }

  /** The task has paused so often in a row for its worker to take its output; 0 when it goes on. */
  void paused(long times) {
    memory.putLong(PAUSES, times);
  }

  /**
   * Grows while the task waits for its worker. That is no fault of the job, and no progress either:
   * an attempt whose write to GFS hangs needs a backup task (§3.6).
   */
  public long pauses() {
    return memory.getLong(PAUSES);
  }

  public TaskProgress progress() {
    return new TaskProgress(
        memory.getLong(DONE), memory.getLong(TOTAL), Math.max(0, memory.getLong(RECORD)));
  }

  /**
   * The record or key that is being worked on; -1 if there is none, or the task waits for its
   * worker.
   */
  public long record() {
    return pauses() == 0 ? Math.max(-1, memory.getLong(RECORD)) : -1;
  }

  /** Differs from what it was if anything has gone on since. */
  public long signs() {
    return memory.getLong(SIGNS) * 31 + memory.getLong(RECORD) * 17 + memory.getLong(DONE);
  }
}
