package dev.troupe.vmft.copy;

import dev.troupe.vmft.protocol.Guest;
import dev.troupe.vmft.protocol.Guest.CopyId;
import dev.troupe.vmft.storage.Folder;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's checkpoints, of which it keeps the newest for each guest. Safe for all threads. */
public final class Checkpoints {
  private static final Logger LOG = LoggerFactory.getLogger(Checkpoints.class);

  private static final Pattern NAME =
      Pattern.compile("(\\d{1,19})-(\\d{1,18})-(\\d{1,19})-(\\d{1,18})\\.(suspended|resumed)");

  /**
   * One file.
   *
   * @param isSuspended it is the copy's present state; else the copy has gone on since
   */
  public record Checkpoint(
      long guest, long epoch, long incarnation, long since, boolean isSuspended) {
    static Checkpoint of(long guest, long epoch, CopyId copy) {
      return new Checkpoint(guest, epoch, copy.incarnation(), copy.since(), true);
    }

    /** It belongs to no copy, and sorts before that of an orderly stop in its epoch. */
    static Checkpoint periodic(long guest, long epoch) {
      return new Checkpoint(guest, epoch, 0, 0, false);
    }

    String file() {
      return "%s-%s-%s-%s.%s"
          .formatted(guest, epoch, incarnation, since, isSuspended ? "suspended" : "resumed");
    }

    Checkpoint resumed() {
      return new Checkpoint(guest, epoch, incarnation, since, false);
    }
  }

  /** The file was set aside. */
  static final class Damaged extends IOException {
    private static final long serialVersionUID = 1;

    Damaged(String message, Exception cause) {
      super(message, cause);
    }
  }

  private final Folder folder;
  private final Set<LongSupplier> running = ConcurrentHashMap.newKeySet();

  /** By guest. */
  private final Map<Long, String> unwritten = new ConcurrentHashMap<>();

  /** Each with the time when it was taken, where known. */
  private final NavigableMap<Checkpoint, Optional<Instant>> known =
      new ConcurrentSkipListMap<>(
          Comparator.comparingLong(Checkpoint::epoch).thenComparing(Checkpoint::file));

  public Checkpoints(Folder folder) throws IOException {
    this.folder = folder;
    for (String file : folder.list()) {
      Matcher name = NAME.matcher(file);
      if (name.matches()) {
        long[] numbers =
            IntStream.rangeClosed(1, 4)
                .mapToLong(group -> Long.parseUnsignedLong(name.group(group)))
                .toArray();
        boolean isSuspended = name.group(5).equals("suspended");
        known.put(
            new Checkpoint(numbers[0], numbers[1], numbers[2], numbers[3], isSuspended),
            readTime(file));
      }
    }
  }

  private Optional<Instant> readTime(String file) {
    try {
      return CheckpointFile.timeIn(folder.tail(file, CheckpointFile.TRAILER_BYTES));
    } catch (IOException e) {
      LOG.warn("Cannot read the time of the checkpoint {}: {}", file, e.toString());
      return Optional.empty();
    }
  }

  public Optional<Instant> timeOf(Checkpoint checkpoint) {
    return known.getOrDefault(checkpoint, Optional.empty());
  }

  /** The file from which this very copy can go on. */
  public Optional<Checkpoint> suspended(long guest, CopyId copy) {
    return last(one -> one.equals(Checkpoint.of(guest, one.epoch(), copy)));
  }

  /** The file from which a guest without copies can go on, with a loss. */
  public Optional<Checkpoint> newest(Guest guest) {
    return last(one -> one.guest() == guest.id() && one.epoch() >= guest.course().origin());
  }

  private Optional<Checkpoint> last(Predicate<Checkpoint> wanted) {
    return known.keySet().stream().filter(wanted).reduce((older, newer) -> newer);
  }

  public List<Checkpoint> matching(Predicate<Checkpoint> wanted) {
    return known.keySet().stream().filter(wanted).toList();
  }

  /** Counts a copy's bytes until the result is run. */
  Runnable expect(long guest, LongSupplier bytes) {
    running.add(bytes);
    return () -> {
      running.remove(bytes);
      unwritten.remove(guest);
    };
  }

  /** The bytes that a stop of all copies would write. */
  public long expectedBytes() {
    return running.stream().mapToLong(LongSupplier::getAsLong).sum();
  }

  void noteUnwritten(long guest, String why) {
    unwritten.put(guest, why);
  }

  /** Why a copy that is to stop still has its state only in memory. */
  public Optional<String> unwritten() {
    return unwritten.values().stream().findFirst();
  }

  /** The state of a guest that has just ended must not replace one from which it could go on. */
  void suspend(Checkpoint checkpoint, Vm vm, Instant now) throws IOException {
    folder.write(checkpoint.file(), out -> new CheckpointFile(out, vm).finish(now));
    if (vm.hasEnded()) {
      known.put(checkpoint, Optional.of(now));
    } else {
      replaceOlder(checkpoint, now);
    }
  }

  Folder.Draft draft(Checkpoint checkpoint) throws IOException {
    return folder.draft(checkpoint.file());
  }

  /** For a checkpoint whose file is durable. */
  void replaceOlder(Checkpoint checkpoint, Instant taken) {
    known.put(checkpoint, Optional.of(taken));
    delete(
        known.headMap(checkpoint).keySet().stream()
            .filter(older -> older.guest() == checkpoint.guest())
            .toList());
  }

  /** Marks the file before the copy runs, or a crash would bring back a state that is past. */
  void resume(Checkpoint checkpoint, Vm vm) throws IOException {
    Checkpoint resumed = checkpoint.resumed();
    String file = (folder.list().contains(checkpoint.file()) ? checkpoint : resumed).file();
    try (DataInputStream in = new DataInputStream(new BufferedInputStream(folder.open(file)))) {
      CheckpointFile.read(in, vm);
    } catch (EOFException | Divergence e) {
      folder.rename(file, file + ".damaged");
      known.remove(checkpoint);
      throw new Damaged("the checkpoint " + file + " is damaged, and was set aside", e);
    }
    if (checkpoint.isSuspended()) {
      folder.rename(checkpoint.file(), resumed.file());
      known.put(resumed, timeOf(checkpoint));
      known.remove(checkpoint);
    }
    if (vm.hasEnded()) {
      delete(List.of(resumed));
    }
  }

  /** May block. A file that stays remains known. */
  public void delete(List<Checkpoint> unwanted) {
    for (Checkpoint checkpoint : unwanted) {
      try {
        folder.delete(checkpoint.file());
        known.remove(checkpoint);
      } catch (IOException e) {
        LOG.debug("Cannot delete {}", checkpoint.file(), e);
      }
    }
  }
}
