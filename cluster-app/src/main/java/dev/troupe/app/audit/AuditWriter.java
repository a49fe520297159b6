package dev.troupe.app.audit;

import dev.troupe.net.audit.AuditEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The writer of one kind of lines. On a full disk it holds them back until there is space. */
final class AuditWriter {
  private static final Logger LOG = LoggerFactory.getLogger(AuditWriter.class);

  /** Some 5,000 lines. */
  static final int MAX_HELD_BYTES = 1 << 20;

  private final LineFiles files;
  private final String node;
  private final InstantSource clock;
  private final Optional<Executor> syncLater;
  private final AtomicBoolean unsynced = new AtomicBoolean();
  private final Deque<byte[]> held = new ArrayDeque<>();
  private int heldBytes;
  private long lost;
  private boolean failing;

  /** Without the executor, each write waits for the disk. */
  AuditWriter(LineFiles files, String node, InstantSource clock, Optional<Executor> syncLater) {
    this.files = files;
    this.node = node;
    this.clock = clock;
    this.syncLater = syncLater;
    try {
      files.recover();
    } catch (IOException | UncheckedIOException e) { // the first line tries again
      LOG.warn("cannot open the audit log: {}", e.toString());
    }
  }

  LineFiles files() {
    return files;
  }

  /** The time is taken under the lock, so that a file's lines are in its order. */
  synchronized void write(AuditEvent event) {
    flush();
    byte[] line = AuditLine.of(clock.instant(), node, event);
    if (lost > 0 || heldBytes + line.length > MAX_HELD_BYTES) {
      lost++;
      return;
    }
    held.add(line);
    heldBytes += line.length;
    flush();
  }

  /** Returns how many lines are still not on the disk. */
  synchronized long flush() {
    try {
      while (!held.isEmpty()) {
        append(held.peek());
        heldBytes -= held.remove().length;
      }
      if (lost > 0) {
        append(AuditLine.ofLoss(clock.instant(), node, lost));
        lost = 0;
      }
      failing = false;
    } catch (IOException | UncheckedIOException e) {
      if (!failing) {
        LOG.warn("cannot write the audit log, so its lines wait in memory: {}", e.toString());
      }
      failing = true;
    }
    return held.size() + lost;
  }

  private void append(byte[] line) throws IOException {
    files.append(line, syncLater.isEmpty());
    if (syncLater.isPresent() && !unsynced.getAndSet(true)) {
      syncLater.get().execute(this::sync);
    }
  }

  /** Outside the lock, for which the ports' threads would wait. */
  private void sync() {
    unsynced.set(false);
    try {
      files.sync();
    } catch (IOException | UncheckedIOException e) {
      LOG.warn("cannot sync the audit log: {}", e.toString());
    }
  }
}
