package dev.troupe.gfs.client;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsClientWorld;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.RecordFormat;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.protocol.Lease;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.util.ByteString;

/**
 * Appends records to one file (§3.3). What has come while an append is under way goes with the next
 * one, all together, so that one write to the disks serves them all.
 */
final class RecordAppender {

  private record Item(
      ByteString record, long number, Consumer<StatusReply<Done>> replyTo, long sinceNanos) {}

  /** Bytes that some replicas may hold under a number which no write has named. */
  private record Buffered(long pushId, ByteBuffer bytes) {}

  /** Ends a wait during which nothing comes; Pekko rounds it up to the tick of its scheduler. */
  private static final Duration LONGEST_GATHERING = Duration.ofMillis(5);

  private final GfsClientWorld world;
  private final Calls calls;
  private final MasterCalls master;
  private final WriteData data;
  private final ReadPieces reader;
  private final String path;
  private final long writer;
  private final Runnable onIdle;
  private final Deque<Item> queue = new ArrayDeque<>();
  private final List<Item> batch = new ArrayList<>();
  private final AppendGathering gathering = new AppendGathering();
  private long pushedNanos;
  private long batches;
  private long queuedBytes;
  private long lastNumber;
  private FileStatus file;
  private int chunk;
  private Lease lease;
  private int failures;

  /** Null unless the last push found no space. */
  private Buffered buffered;

  /** Whether an earlier attempt may have brought the batch, or a part of it, into this chunk. */
  private boolean doubtful;

  /**
   * @param onIdle is told when nothing was appended for long
   */
  RecordAppender(
      GfsClientWorld world,
      Calls calls,
      MasterCalls master,
      WriteData data,
      ReadPieces reader,
      String path,
      Runnable onIdle) {
    this.world = world;
    this.calls = calls;
    this.master = master;
    this.data = data;
    this.reader = reader;
    this.path = path;
    this.writer = world.random().nextLong();
    this.onIdle = onIdle;
  }

  void append(ByteString record, Consumer<StatusReply<Done>> replyTo) {
    if (record.size() > RecordFormat.MAX) {
      replyTo.accept(StatusReply.error(tooLarge(record, RecordFormat.MAX)));
    } else if (queuedBytes > 0
        && queuedBytes + record.size() > world.settings().appendQueueBytes()) {
      replyTo.accept(
          StatusReply.error(
              new GfsException(Refusal.BUSY, path, "too many records wait to be appended")));
    } else {
      queuedBytes += record.size() + RecordFormat.HEADER;
      queue.add(new Item(record, ++lastNumber, replyTo, world.clock().monotonicNanos()));
      if (batch.isEmpty() && !gathering.waitsOn(queue.size(), world.clock().monotonicNanos())) {
        next();
      }
    }
  }

  private GfsException tooLarge(ByteString record, int max) {
    return new GfsException(
        Refusal.BAD_REQUEST,
        path,
        String.format(
            Locale.ROOT, "a record of %,d bytes; at most %,d are possible", record.size(), max));
  }

  private void next() {
    if (queue.isEmpty()) {
      long last = lastNumber;
      calls.after(
          world.settings().appendIdle(),
          () -> {
            if (last == lastNumber && batch.isEmpty()) {
              onIdle.run();
            }
          });
      return;
    }
    batches++;
    // One at least, so that it is known that an append is under way.
    take();
    if (file == null) {
      open();
    } else {
      fill();
      write(0);
    }
  }

  private void take() {
    Item item = queue.remove();
    queuedBytes -= item.record.size() + RecordFormat.HEADER;
    batch.add(item);
  }

  private void fill() {
    int max = RecordFormat.max(file.chunkSize());
    long bytes = size();
    while (!queue.isEmpty()) {
      bytes += queue.getFirst().record.size() + RecordFormat.HEADER;
      if (bytes > max + RecordFormat.HEADER) {
        return;
      }
      take();
    }
  }

  private int size() {
    return batch.stream().mapToInt(item -> item.record.size() + RecordFormat.HEADER).sum();
  }

  private void open() {
    master.ask(
        path,
        batch.get(0).sinceNanos,
        (self, id) -> new GfsMessage.CreateRecords(self, id, path, 0, 0),
        answer -> {
          FileStatus found = ((GfsMessage.Status) answer).file();
          if (file == null || file.fileId() != found.fileId()) {
            chunk = Math.max(0, found.chunks() - 1);
            doubtful = false;
          }
          file = found;
          fill();
          write(0);
        },
        why -> fail(why, this::open));
  }

  private void write(long failedVersion) {
    int max = RecordFormat.max(file.chunkSize());
    batch.stream()
        .filter(item -> item.record.size() > max)
        .forEach(item -> item.replyTo.accept(StatusReply.error(tooLarge(item.record, max))));
    batch.removeIf(item -> item.record.size() > max);
    if (batch.isEmpty()) {
      next();
    } else if (lease == null) {
      master.ask(
          path,
          batch.get(0).sinceNanos,
          (self, id) ->
              new GfsMessage.AskLease(self, id, file.fileId(), chunk, failedVersion, file.path()),
          answer -> {
            lease = ((GfsMessage.Leased) answer).lease();
            data.meet(lease, this::push, this::again);
          },
          why -> leaseRefused(why, failedVersion));
    } else {
      push();
    }
  }

  private void leaseRefused(GfsException why, long failedVersion) {
    if (why.why() == Refusal.NOT_FOUND && !isLate()) {
      // Somebody has deleted or renamed the file: the records go to the one that has the path now.
      calls.pause(this::open);
    } else {
      fail(why, () -> write(failedVersion));
    }
  }

  private void push() {
    pushedNanos = world.clock().monotonicNanos();
    ByteBuffer bytes = ByteBuffer.allocate(size());
    batch.forEach(
        item -> RecordFormat.put(bytes, file.originId(), writer, item.number, item.record));
    bytes.flip();
    // Under a new number each try would take more space at the replicas that have some.
    boolean repeats = buffered != null && buffered.bytes.equals(bytes);
    long pushId = repeats ? buffered.pushId : calls.nextId();
    buffered = null;
    data.push(
        pushId,
        lease,
        bytes.array(),
        /* ofPack= */ false,
        sent -> data.write(lease, sent, GfsLimits.APPEND, this::ended),
        refusal -> {
          if (refusal != null && refusal.why() == Refusal.BUSY) {
            buffered = new Buffered(pushId, bytes);
          }
          again(refusal);
        });
  }

  private void ended(Optional<Answer> answer) {
    if (answer.orElse(null) instanceof Refused refused) {
      if (refused.why() != Refusal.CHUNK_FULL) {
        doubtful = true;
        again(refused);
      } else if (doubtful) {
        reader.forget(new ReadPlaces.Chunk(file.fileId(), chunk));
        lookFor(0, new RecordScanner(file.originId()));
      } else {
        nextChunk();
      }
    } else if (answer.isPresent()) {
      done(Long.MAX_VALUE);
    } else {
      doubtful = true;
      again(null);
    }
  }

  private void done(long upTo) {
    failures = 0;
    int records = batch.size();
    boolean small = size() + queuedBytes <= GfsLimits.BLOCK;
    batch.stream()
        .filter(item -> item.number <= upTo)
        .forEach(item -> item.replyTo.accept(StatusReply.ack()));
    batch.removeIf(item -> item.number <= upTo);
    if (batch.isEmpty()) {
      doubtful = false;
      long now = world.clock().monotonicNanos();
      // Larger batches gain more from being written while the next one is made.
      if (small && gathering.begin(records, queue.size(), now - pushedNanos, now)) {
        limitGathering();
      } else {
        next();
      }
    }
  }

  private void limitGathering() {
    long last = batches;
    calls.after(
        LONGEST_GATHERING,
        () -> {
          if (last == batches && gathering.giveUp()) {
            next();
          }
        });
  }

  private void nextChunk() {
    chunk++;
    lease = null;
    doubtful = false;
    write(0);
  }

  /**
   * The chunk is full, and may have the batch: no record shall be in two chunks, so that readers of
   * one chunk need not know the others.
   */
  private void lookFor(long offset, RecordScanner scanner) {
    ReadPlaces.Chunk place = new ReadPlaces.Chunk(file.fileId(), chunk);
    reader.read(
        new ReadPieces.Piece(path, place, offset, GfsLimits.PIECE, false),
        batch.get(0).sinceNanos,
        piece -> {
          scanner.add(piece.bytes());
          long end = offset + piece.bytes().length;
          if (piece.bytes().length > 0 && end < piece.length()) {
            lookFor(end, scanner);
            return;
          }
          scanner.end();
          chunk++;
          lease = null;
          doubtful = false;
          long found = scanner.highest(writer);
          boolean some = batch.stream().anyMatch(item -> item.number > found);
          done(found); // Goes on with the next batch by itself if this one is all there.
          if (some) {
            write(0);
          }
        },
        why -> fail(why, () -> lookFor(offset, scanner)));
  }

  private void again(Refused refusal) {
    failures++;
    long failed =
        WriteRules.failedVersion(refusal == null ? null : refusal.why(), lease.version(), failures);
    lease = null;
    if (isLate()) {
      fail(Rules.timeIsOver(path, refusal, world.settings().timeLimit()), () -> write(failed));
    } else {
      calls.pause(() -> write(failed));
    }
  }

  private boolean isLate() {
    return isLate(batch.get(0));
  }

  private boolean isLate(Item item) {
    return world.clock().monotonicNanos() - item.sinceNanos
        >= world.settings().timeLimit().toNanos();
  }

  /**
   * Gives up the records whose time is over, those in the queue too. If there are none, the failure
   * is one that does not pass, and ends the whole batch.
   *
   * @param retry goes on with the younger records of the batch
   */
  private void fail(GfsException why, Runnable retry) {
    while (!queue.isEmpty() && isLate(queue.getFirst())) {
      take();
    }
    int late = (int) batch.stream().takeWhile(this::isLate).count();
    List<Item> failed = batch.subList(0, late > 0 ? late : batch.size());
    failed.forEach(item -> item.replyTo.accept(StatusReply.error(why)));
    failed.clear();
    if (!batch.isEmpty()) {
      calls.pause(retry);
      return;
    }
    file = null;
    lease = null;
    doubtful = false;
    failures = 0;
    next();
  }

  /** Fails all that is under way. */
  void close() {
    GfsException why = new GfsException(Refusal.FAILED, path, "the client was closed");
    batch.forEach(item -> item.replyTo.accept(StatusReply.error(why)));
    queue.forEach(item -> item.replyTo.accept(StatusReply.error(why)));
  }
}
