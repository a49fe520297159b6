package dev.troupe.journal.store;

import dev.troupe.journal.DamagedJournalException;
import dev.troupe.journal.Disk;
import dev.troupe.journal.EventTooLargeException;
import dev.troupe.journal.JournalException;
import dev.troupe.journal.JournalLockedException;
import dev.troupe.journal.JournalMetrics;
import dev.troupe.journal.JournalSettings;
import dev.troupe.journal.JournalUnavailableException;
import dev.troupe.journal.SyncTimes;
import dev.troupe.journal.disk.FolderLock;
import dev.troupe.journal.disk.JournalLog;
import dev.troupe.journal.disk.NoRoom;
import dev.troupe.journal.disk.Reserve;
import dev.troupe.journal.rocks.NativeLibrary;
import dev.troupe.journal.stream.Operation;
import dev.troupe.journal.stream.SliceIndex;
import dev.troupe.journal.stream.StoredEvent;
import dev.troupe.journal.stream.StreamReader;
import dev.troupe.journal.stream.Streams;
import dev.troupe.journal.wal.WriteAhead;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The store of one data folder, without any actor: what {@code JournalPlugin} needs, for any
 * thread.
 */
public final class EventStore implements AutoCloseable {
  public static final String LARGEST_WRITE_SETTING = "troupe.journal.segment-bytes";
  private static final long CLOSE_MILLIS = 60_000;

  /** So much of the room for deletes at a file's end may go to the index of the largest write. */
  private static final long INDEX_SLACK = 16 << 10;

  private final JournalSettings settings;
  private final FolderLock lock;
  private final RequestQueue queue;
  private final Counters counters = new Counters();
  private final Committer committer;
  private final Thread writer;

  private EventStore(JournalSettings settings, Disk disk, FolderLock lock) throws IOException {
    this.settings = settings;
    this.lock = lock;
    this.queue = new RequestQueue(settings.queueBytes());
    this.committer = new Committer(settings, disk, queue, counters);
    lock.sign();
    this.writer = new Thread(committer, "troupe-journal-writer");
    writer.setDaemon(true);
    writer.start();
  }

  /**
   * Opens the folder, creating it if need be, and reads back what its last owner left.
   *
   * @throws JournalLockedException if somebody else has it open
   * @throws DamagedJournalException if acknowledged bytes are damaged or missing
   * @throws JournalUnavailableException if the disk fails
   */
  public static EventStore open(JournalSettings settings, Disk disk) {
    FolderLock lock = null;
    try {
      disk.createFolders(settings.dir());
      lock = FolderLock.take(settings.dir());
      loadLibrary(settings, disk);
      return new EventStore(settings, disk, lock);
    } catch (IOException | RuntimeException e) {
      release(lock, e);
      if (e instanceof RuntimeException known) {
        throw known;
      }
      throw new JournalUnavailableException("could not open " + settings.dir(), e);
    }
  }

  /** The temporary folder may be on the same full disk. */
  private static void loadLibrary(JournalSettings settings, Disk disk) throws IOException {
    try {
      NativeLibrary.load(settings.dir());
    } catch (JournalUnavailableException e) {
      if (!NoRoom.explains(e, disk, settings.dir(), NativeLibrary.BYTES)
          || !new Reserve(disk, settings.dir(), settings.reserveBytes()).release()) {
        throw e;
      }
      JournalLog.reserveReleased(settings.dir());
      NativeLibrary.load(settings.dir());
    }
  }

  private static void release(FolderLock lock, Exception because) {
    if (lock == null) {
      return;
    }
    try {
      lock.close();
    } catch (IOException e) {
      because.addSuppressed(e);
    }
  }

  /** Bytes of the largest atomic write, as {@link Operation.Write#encodedBytes} counts. */
  public long largestWrite() {
    return WriteAhead.largestBody(settings.segmentBytes());
  }

  /**
   * Stores {@linkplain Operation#atomic atomic writes} in order; after one that fails, none is
   * stored. The future ends after the sync, on the writer's thread, with null or a {@link
   * JournalException}.
   */
  public CompletableFuture<Void> write(List<Operation.Write> writes) {
    if (Request.mostBytes(writes) <= largestWrite()) {
      return submit(writes);
    }
    CompletableFuture<Void> last = null;
    for (List<Operation.Write> part : Operation.atomic(writes)) {
      long bytes = Math.max(Operation.encodedBytes(part), Request.mostBytes(part) - INDEX_SLACK);
      if (bytes > largestWrite()) {
        return CompletableFuture.failedFuture(
            new EventTooLargeException(bytes, largestWrite(), LARGEST_WRITE_SETTING));
      }
      last = enqueue(Request.of(part, last));
    }
    return last;
  }

  /** Makes the operations durable together; with none, waits for all that was asked for before. */
  public CompletableFuture<Void> submit(List<? extends Operation> operations) {
    return enqueue(Request.of(operations, null));
  }

  /** See {@link StreamReader#indexSlices}. */
  public CompletableFuture<Void> indexSlices(SliceIndex.Step step) {
    long bytes = step.maxBytes();
    return bytes <= largestWrite()
        ? enqueue(Request.of(step))
        : CompletableFuture.failedFuture(
            new EventTooLargeException(bytes, largestWrite(), LARGEST_WRITE_SETTING));
  }

  /** Deletes the events of an id up to and including {@code to}; its highest number stays. */
  public CompletableFuture<Void> deleteTo(String persistenceId, long to) {
    return submit(List.of(Operation.Delete.of(persistenceId, to)));
  }

  /**
   * The highest sequence number ever stored for the id, deleted or not; 0 if none was. Waits for
   * all writes that were asked for before, so that one of unknown outcome is either seen or gone.
   */
  public CompletableFuture<Long> highest(String persistenceId) {
    byte[] id = persistenceId.getBytes(StandardCharsets.UTF_8);
    return submit(List.of()).thenApply(done -> committer.events().highest(id));
  }

  /** See {@link Events#read}. */
  public List<StoredEvent> read(
      String persistenceId, long from, long to, int maxEvents, long maxBytes) {
    byte[] id = persistenceId.getBytes(StandardCharsets.UTF_8);
    return committer.events().read(id, from, to, maxEvents, maxBytes);
  }

  /** See {@link StreamReader#read}. */
  public StreamReader.Page page(byte[] stream, long from, long to, int most) {
    Events events = committer.events();
    long highest = events.highest(stream);
    List<StoredEvent> entries =
        events.read(stream, from, Math.min(to, highest), most, StreamReader.PAGE_BYTES);
    return new StreamReader.Page(highest, entries, events.deleted(stream));
  }

  /** Up to where the events of the id are deleted. */
  long deleted(String persistenceId) {
    return committer.events().deleted(Streams.events(persistenceId));
  }

  private CompletableFuture<Void> enqueue(Request request) {
    try {
      queue.add(request);
      return request.done();
    } catch (JournalException e) {
      counters.refused.incrementAndGet();
      return CompletableFuture.failedFuture(e);
    }
  }

  public SyncTimes syncTimes() {
    return counters.syncTimes;
  }

  public JournalMetrics metrics() {
    return counters.read(queue);
  }

  /** Serves what waits, writes the tables out, and releases the folder. Idempotent. */
  @Override
  public void close() {
    queue.close();
    release();
  }

  /** Drops all that waits and all that is only in memory, as a crash would. Idempotent. */
  public void abandon() {
    committer.abandon();
    release();
  }

  private void release() {
    try {
      writer.join(CLOSE_MILLIS);
      if (writer.isAlive() || !committer.hasLetGo()) {
        JournalLog.workersHang(settings.dir());
        return; // the folder stays locked: somebody still writes to it
      }
      lock.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      JournalLog.closeFailed(settings.dir(), e);
    }
  }

  public boolean isNew() {
    return committer.isNew;
  }

  public void raiseFormat(long format) {
    committer.engine().raiseFormat(format);
  }
}
