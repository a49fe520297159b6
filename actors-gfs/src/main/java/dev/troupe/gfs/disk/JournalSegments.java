package dev.troupe.gfs.disk;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The files of the {@link Journal}, and which replicas have entries in them. Entries that arrive
 * during a sync share the next one (group commit): one of their threads writes for all.
 */
final class JournalSegments {

  /** So a checkpoint frees a part of the journal while the rest takes entries. */
  private static final int PARTS = 8;

  /** An entry on its way to the disk, and then to the replica's files. */
  static final class Commit {
    private final long handle;
    private final byte[] bytes;
    private JournalSegment segment;
    private boolean done;
    private Throwable failure;

    private Commit(long handle, byte[] bytes) {
      this.handle = handle;
      this.bytes = bytes;
    }
  }

  private final ChunkFiles files;
  private final JournalLimits limits;
  private final ArrayDeque<JournalSegment> segments = new ArrayDeque<>();

  /** By handle, the last segment that may have an entry that counts. */
  private final Map<Long, JournalSegment> held = new HashMap<>();

  private final List<Commit> waiting = new ArrayList<>();
  private boolean writing;
  private long lastNumber;
  private volatile long bytes;

  JournalSegments(ChunkFiles files, JournalLimits limits) {
    this.files = files;
    this.limits = limits;
  }

  /** Takes over a segment of an earlier process; the oldest comes first. */
  synchronized void found(JournalSegment segment) {
    segment.close();
    segments.add(segment);
    segment.handles.forEach(handle -> held.put(handle, segment));
    lastNumber = segment.number;
    count();
  }

  long bytes() {
    return bytes;
  }

  /** The segments' names with their durable bytes; the oldest comes first. */
  synchronized List<Map.Entry<String, Long>> lengths() {
    return segments.stream().map(segment -> Map.entry(segment.name(), segment.length)).toList();
  }

  private void count() {
    bytes = segments.stream().mapToLong(segment -> segment.length).sum();
  }

  synchronized boolean holds(long handle) {
    return held.containsKey(handle);
  }

  synchronized void released(long handle) {
    held.remove(handle);
  }

  /**
   * Makes an entry durable; after a failure it may be durable too. Its segment stays until the
   * caller says that it is {@link #applied}.
   */
  Commit commit(long handle, byte[] entry) throws IOException {
    Commit mine = new Commit(handle, entry);
    List<Commit> batch = awaitBatch(mine);
    if (!batch.isEmpty()) {
      try {
        write(mine.segment, batch);
        written(batch, null);
      } catch (IOException | RuntimeException | Error failed) {
        written(batch, failed); // The other threads of the batch must not wait for ever.
      }
    }
    if (mine.failure != null) {
      applied(mine);
      if (mine.failure instanceof Error error) {
        throw error;
      }
      // Never a DamagedException, which would blame the replica.
      throw new IOException("the journal fails: " + mine.failure.getMessage(), mine.failure);
    }
    return mine;
  }

  /** What this thread has to write; nothing if another has written its entry. */
  private synchronized List<Commit> awaitBatch(Commit mine) {
    waiting.add(mine);
    boolean interrupted = false;
    while (writing && !mine.done) {
      try {
        wait();
      } catch (InterruptedException later) {
        interrupted = true; // Another thread may be writing the entry.
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return mine.done ? List.of() : takeWaiting();
  }

  private List<Commit> takeWaiting() {
    if (segments.isEmpty() || segments.getLast().closed) {
      segments.add(new JournalSegment(++lastNumber));
    }
    JournalSegment segment = segments.getLast();
    List<Commit> batch = List.copyOf(waiting);
    for (Commit commit : batch) {
      commit.segment = segment;
      segment.unapplied++;
      segment.handles.add(commit.handle);
      held.put(commit.handle, segment);
    }
    waiting.clear();
    writing = true;
    return batch;
  }

  private void write(JournalSegment segment, List<Commit> batch) throws IOException {
    byte[] all = JournalEntry.batch(batch.stream().map(commit -> commit.bytes).toList());
    if (segment.length == 0) {
      files.create(segment.name());
      files.syncFolder(); // the segment's name
    }
    files.append(segment.name(), segment.length, all, all.length);
    files.sync(segment.name());
  }

  private static int size(List<Commit> batch) {
    return batch.stream().mapToInt(commit -> commit.bytes.length).sum();
  }

  private synchronized void written(List<Commit> batch, Throwable failure) {
    JournalSegment segment = batch.get(0).segment;
    if (failure == null) {
      segment.length += size(batch);
      count();
    }
    // Nothing may follow half an entry. An empty segment is made anew instead.
    if (segment.length > (failure == null ? limits.bytes() / PARTS : 0)) {
      segment.close();
    }
    for (Commit commit : batch) {
      commit.done = true;
      commit.failure = failure;
    }
    writing = false;
    notifyAll();
  }

  synchronized void applied(Commit commit) {
    commit.segment.unapplied--;
  }

  /** The oldest segment if it is time for its checkpoint; else null. */
  synchronized JournalSegment due(long nanos) {
    long age = limits.checkpointAfter().toNanos();
    for (JournalSegment segment : segments) {
      if (nanos - segment.sinceNanos.orElse(nanos) >= age / PARTS) {
        segment.close();
      }
      segment.sinceNanos = OptionalLong.of(segment.sinceNanos.orElse(nanos));
    }
    JournalSegment oldest = segments.peekFirst();
    if (oldest == null || !oldest.closed || oldest.unapplied > 0) {
      return null;
    }
    boolean old = nanos - oldest.sinceNanos.getAsLong() >= age;
    return old || bytes > limits.bytes() / 2 ? oldest : null;
  }

  /** Deletes the oldest segment, whose replicas are durable without it. */
  void delete(JournalSegment oldest) throws IOException {
    files.delete(oldest.name());
    files.syncFolder(); // Its entries must not come back after a replica has been cut or replaced.
    synchronized (this) {
      segments.remove(oldest);
      oldest.handles.forEach(handle -> held.remove(handle, oldest));
      count();
    }
  }
}
