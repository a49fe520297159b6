package dev.troupe.journal.wal;

import dev.troupe.journal.stream.Operation;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * What stands in the write-ahead files and not in the tables yet: where each write lies, and up to
 * where events are deleted. An event that is deleted before its file is settled never gets into the
 * tables, which would write it twice more. For any thread; in memory alone, as the files say it all
 * again.
 */
public final class Recent {

  /** What a file says, in its order. */
  public sealed interface Step {
    /** Number of the frame that it is part of. */
    long frame();

    byte[] id();
  }

  /**
   * A write.
   *
   * @param frameAt where its frame's header stands in the file
   * @param at where the operation stands in the file
   * @param bytes its length there
   */
  public record Piece(
      Path file, long frame, int frameAt, int at, int bytes, byte[] id, long first, long last)
      implements Step {}

  /** A delete, up to a number that exists. */
  public record Deletion(long frame, byte[] id, long to) implements Step {}

  /** One persistence id. */
  private static final class Track {
    final byte[] id;
    final List<Piece> pieces = new ArrayList<>(2); // in the order of their numbers
    long highest;
    long deleted;
    int files; // in which it has steps

    Track(byte[] id) {
      this.id = id;
    }

    /** By bisection: the condition must hold for all later pieces, too. */
    int firstWhere(Predicate<Piece> condition) {
      int low = 0;
      int high = pieces.size();
      while (low < high) {
        int middle = (low + high) >>> 1;
        if (condition.test(pieces.get(middle))) {
          high = middle;
        } else {
          low = middle + 1;
        }
      }
      return low;
    }
  }

  private static final class Content {
    final List<Step> steps = new ArrayList<>();
    final Set<Track> tracks = new HashSet<>();
  }

  private final ToLongFunction<byte[]> highestInTables;
  private final Map<ByteBuffer, Track> tracks = new HashMap<>();
  private final Map<Path, Content> files = new LinkedHashMap<>();
  private final ReentrantReadWriteLock recycling = new ReentrantReadWriteLock();
  private int size;

  public Recent(ToLongFunction<byte[]> highestInTables) {
    this.highestInTables = highestInTables;
  }

  /** Held while a file is read that must not become another one meanwhile. */
  public Lock reading() {
    return recycling.readLock();
  }

  /** The operations of a frame are durable. */
  public synchronized void add(WriteAhead.Place place, List<Operation> operations) {
    Content content = files.computeIfAbsent(place.file(), none -> new Content());
    int at = place.at() + Frame.HEADER_BYTES;
    for (Operation operation : operations) {
      Track track = tracks.computeIfAbsent(ByteBuffer.wrap(operation.id()), this::track);
      if (content.tracks.add(track)) {
        track.files++;
      }
      Step step = step(place, at, operation, track);
      content.steps.add(step);
      size++;
      at += (int) operation.encodedBytes();
    }
  }

  private Track track(ByteBuffer id) {
    return new Track(id.array());
  }

  private Step step(WriteAhead.Place place, int at, Operation operation, Track track) {
    if (operation instanceof Operation.Write write) {
      track.highest = write.last();
      Piece piece =
          new Piece(
              place.file(),
              place.frame(),
              place.at(),
              at,
              (int) write.encodedBytes(),
              track.id,
              write.first(),
              write.last());
      track.pieces.add(piece);
      return piece;
    }
    if (track.highest == 0) {
      track.highest = highestInTables.applyAsLong(track.id);
    }
    long to = Math.min(((Operation.Delete) operation).to(), track.highest);
    track.deleted = Math.max(track.deleted, to);
    return new Deletion(place.frame(), track.id, to);
  }

  /** The highest sequence number that was written here; 0 if none was. */
  public synchronized long highest(byte[] id) {
    Track track = tracks.get(ByteBuffer.wrap(id));
    return track == null ? 0 : track.highest;
  }

  /** Up to here the events of the id are deleted, as far as it was done here; or 0. */
  public synchronized long deleted(byte[] id) {
    Track track = tracks.get(ByteBuffer.wrap(id));
    return track == null ? 0 : track.deleted;
  }

  /** The next writes of an id that hold a living event within the bounds, at most so many. */
  public synchronized List<Piece> alive(byte[] id, long from, long to, int most) {
    Track track = tracks.get(ByteBuffer.wrap(id));
    if (track == null) {
      return List.of();
    }
    long first = Math.max(from, track.deleted + 1);
    int begin = track.firstWhere(piece -> piece.last() >= first);
    return track.pieces.subList(begin, track.pieces.size()).stream()
        .takeWhile(piece -> piece.first() <= to)
        .limit(most)
        .toList();
  }

  /** All that a file says; of one that is full, as another may still be written to. */
  public synchronized List<Step> steps(Path file) {
    Content content = files.get(file);
    return content == null ? List.of() : List.copyOf(content.steps);
  }

  /** The tables hold what is alive in the file, on disk; waits for those who read it. */
  public void forget(Path file) {
    recycling.writeLock().lock();
    try {
      forgetContent(file);
    } finally {
      recycling.writeLock().unlock();
    }
  }

  private synchronized void forgetContent(Path file) {
    Content content = files.remove(file);
    if (content == null) {
      return;
    }
    size -= content.steps.size();
    for (Track track : content.tracks) {
      track.pieces.subList(0, track.firstWhere(piece -> !piece.file().equals(file))).clear();
      if (--track.files == 0) {
        tracks.remove(ByteBuffer.wrap(track.id));
      }
    }
  }

  /** Writes and deletes that are remembered. */
  public synchronized int size() {
    return size;
  }
}
