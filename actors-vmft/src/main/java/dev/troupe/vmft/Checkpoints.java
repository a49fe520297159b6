package dev.troupe.vmft;

import dev.troupe.vmft.Guest.CopyId;
import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.machine.Registers;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's checkpoints. A file holds the entries of a state transfer, each with its length and its
 * CRC-32C, and ends with the hash. Safe for all threads.
 */
final class Checkpoints {
  private static final Logger LOG = LoggerFactory.getLogger(Checkpoints.class);
  private static final int MAGIC = 0x564d_4331; // "VMC1"
  private static final int MOST_ENTRY_BYTES = 2 * Machine.PAGE_BYTES;
  private static final Pattern NAME =
      Pattern.compile("(\\d{1,19})-(\\d{1,18})-(\\d{1,19})-(\\d{1,18})\\.(suspended|resumed)");

  /**
   * One file.
   *
   * @param isSuspended it is the copy's present state; else the copy has gone on since
   */
  record Checkpoint(long guest, long epoch, long life, long since, boolean isSuspended) {
    static Checkpoint of(long guest, long epoch, CopyId copy) {
      return new Checkpoint(guest, epoch, copy.life(), copy.since(), true);
    }

    String file() {
      return "%s-%s-%s-%s.%s"
          .formatted(guest, epoch, life, since, isSuspended ? "suspended" : "resumed");
    }

    Checkpoint resumed() {
      return new Checkpoint(guest, epoch, life, since, false);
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
  private final Set<Checkpoint> known =
      new ConcurrentSkipListSet<>(
          Comparator.comparingLong(Checkpoint::epoch).thenComparing(Checkpoint::file));

  Checkpoints(Folder folder) throws IOException {
    this.folder = folder;
    for (String file : folder.list()) {
      Matcher name = NAME.matcher(file);
      if (name.matches()) {
        long[] numbers =
            IntStream.rangeClosed(1, 4)
                .mapToLong(group -> Long.parseUnsignedLong(name.group(group)))
                .toArray();
        boolean isSuspended = name.group(5).equals("suspended");
        known.add(new Checkpoint(numbers[0], numbers[1], numbers[2], numbers[3], isSuspended));
      }
    }
  }

  /** The file from which this very copy can go on. */
  Optional<Checkpoint> suspended(long guest, CopyId copy) {
    return last(one -> one.equals(Checkpoint.of(guest, one.epoch(), copy)));
  }

  /** The file from which a guest without copies can go on, with a loss. */
  Optional<Checkpoint> newest(Guest guest) {
    return last(one -> one.guest() == guest.id() && one.epoch() >= guest.course().origin());
  }

  private Optional<Checkpoint> last(Predicate<Checkpoint> wanted) {
    return known.stream().filter(wanted).reduce((older, newer) -> newer);
  }

  List<Checkpoint> matching(Predicate<Checkpoint> wanted) {
    return known.stream().filter(wanted).toList();
  }

  void suspend(Checkpoint checkpoint, Vm vm) throws IOException {
    folder.write(checkpoint.file(), out -> write(new DataOutputStream(out), vm));
    known.add(checkpoint);
    delete(matching(other -> other.guest() == checkpoint.guest() && !other.equals(checkpoint)));
  }

  private static void write(DataOutputStream out, Vm vm) throws IOException {
    out.writeInt(MAGIC);
    try {
      new StateTransfer(vm)
          .finish(
              entry -> {
                byte[] bytes = entry.encode();
                try {
                  out.writeInt(crc(bytes));
                  Registers.writeBytes(out, bytes);
                } catch (IOException e) {
                  throw new UncheckedIOException(e);
                }
              });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Marks the file before the copy runs, or a crash would bring back a state that is past. */
  void resume(Checkpoint checkpoint, Vm vm) throws IOException {
    Checkpoint resumed = checkpoint.resumed();
    String file = (folder.list().contains(checkpoint.file()) ? checkpoint : resumed).file();
    try (DataInputStream in = new DataInputStream(new BufferedInputStream(folder.open(file)))) {
      read(in, vm);
    } catch (EOFException | Divergence e) {
      folder.rename(file, file + ".damaged");
      known.remove(checkpoint);
      throw new Damaged("the checkpoint " + file + " is damaged, and was set aside", e);
    }
    if (checkpoint.isSuspended()) {
      folder.rename(checkpoint.file(), resumed.file());
      known.add(resumed);
      known.remove(checkpoint);
    }
  }

  private static void read(DataInputStream in, Vm vm) throws IOException {
    if (in.readInt() != MAGIC) {
      throw new Divergence("it is no checkpoint");
    }
    Entry entry;
    do {
      int crc = in.readInt();
      byte[] bytes = in.readNBytes(Math.max(0, Math.min(in.readInt(), MOST_ENTRY_BYTES)));
      if (bytes.length == 0 || crc(bytes) != crc) {
        throw new Divergence("a checksum differs");
      }
      entry = Entry.decode(bytes);
      vm.replay(entry);
    } while (!(entry instanceof Entry.Hashed));
  }

  private static int crc(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  /** May block. A file that stays remains known. */
  void delete(List<Checkpoint> unwanted) {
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
