package dev.troupe.raft.apply;

import dev.troupe.journal.Disk;
import dev.troupe.raft.DiskStateMachine;
import dev.troupe.raft.log.SnapshotMeta;
import dev.troupe.raft.session.SessionTable;
import dev.troupe.raft.snapshot.CheckpointFiles;
import dev.troupe.raft.snapshot.CheckpointHead;
import dev.troupe.raft.snapshot.CheckpointHead.Part;
import dev.troupe.raft.snapshot.Crc32c;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The part of {@link RaftApplier} that opens a {@link DiskStateMachine} and takes its checkpoints.
 */
final class Checkpoints {
  private final DiskStateMachine machine;
  private final CheckpointFiles files;
  private boolean open;

  /** The immutable parts since the last opening, by name: each is read and synced once. */
  private Map<String, Part> known = new ConcurrentHashMap<>();

  Checkpoints(DiskStateMachine machine, CheckpointFiles files) {
    this.machine = machine;
    this.files = files;
  }

  /** Begins with an empty state, unless one was restored. */
  void ensureOpen() {
    if (!open) {
      try {
        open(files.emptyState(), 0);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void open(Path state, long index) throws IOException {
    long found = machine.open(state);
    open = true;
    if (found != index) {
      throw new StreamCorruptedException("the state machine is at " + found + ", not at " + index);
    }
  }

  /** Checks immutable files by their size alone: to read them all would make a start slow. */
  void restore(SnapshotMeta snapshot, SessionTable sessions)
      throws IOException, SnapshotReader.Unusable {
    close();
    if (!files.isThere()) {
      throw new IOException("the folder of snapshots is not there");
    }
    try {
      CheckpointHead head = CheckpointHead.of(files.folder(snapshot));
      Path state = files.emptyState();
      for (Part part : head.parts()) {
        place(part, part.in(files.folder(snapshot)), state.resolve(part.name()));
      }
      files.suspect = false;
      open(state, snapshot.index());
      sessions.restore(new DataInputStream(new ByteArrayInputStream(head.sessions())));
    } catch (NoSuchFileException e) {
      throw new SnapshotReader.Unusable(e.getFile() + " is missing", e);
    } catch (StreamCorruptedException e) {
      throw new SnapshotReader.Unusable(e.getMessage(), e);
    }
  }

  private void place(Part part, Path from, Path to) throws IOException {
    boolean immutable = machine.isImmutable(part.name());
    if (Files.size(from) != part.size()
        || ((!immutable || files.suspect) && Crc32c.of(from) != part.checksum())) {
      throw new StreamCorruptedException("the file " + part.name() + " is damaged");
    }
    if (immutable) {
      Files.createLink(to, from);
      known.put(part.name(), part);
    } else {
      Files.copy(from, to);
    }
  }

  /** Takes a checkpoint; what is returned makes it durable, on a thread that may block. */
  Supplier<SnapshotMeta> take(SnapshotMeta at, SessionTable.Captured sessions) throws IOException {
    Path draft = files.beginDraft();
    Closeable end = () -> files.endDraft(draft);
    try {
      machine.checkpoint(draft.resolve(CheckpointHead.PARTS), at.index());
      List<Path> all = Disk.real().list(draft.resolve(CheckpointHead.PARTS));
      Map<String, Part> ofThisOpening = known;
      Set<String> immutable =
          all.stream()
              .map(Checkpoints::name)
              .filter(machine::isImmutable)
              .collect(Collectors.toSet());
      return () -> {
        try (end) {
          return seal(draft, at, sessions, parts(all, ofThisOpening));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        } finally {
          ofThisOpening.keySet().retainAll(immutable);
        }
      };
    } catch (IOException | RuntimeException e) {
      end.close();
      throw e;
    }
  }

  private static List<Part> parts(List<Path> all, Map<String, Part> known) throws IOException {
    List<Part> parts = new ArrayList<>();
    for (Path file : all) {
      if (!known.containsKey(name(file))) {
        CheckpointFiles.sync(file);
        known.put(name(file), new Part(name(file), Files.size(file), Crc32c.of(file)));
      }
      parts.add(known.get(name(file)));
    }
    return parts;
  }

  private SnapshotMeta seal(
      Path draft, SnapshotMeta at, SessionTable.Captured sessions, List<Part> parts)
      throws IOException {
    ByteArrayOutputStream table = new ByteArrayOutputStream();
    SessionTable.write(sessions, new DataOutputStream(table));
    byte[] head = new CheckpointHead(table.toByteArray(), parts).encode();
    long size = head.length;
    int checksum = Crc32c.of(head, head.length);
    for (Part part : parts) {
      size += part.size();
      checksum = Crc32c.concat(checksum, part.checksum(), part.size());
    }
    SnapshotMeta snapshot =
        new SnapshotMeta(at.index(), at.term(), at.timeMillis(), size, checksum);
    files.commit(draft, head, snapshot);
    files.keepOnly(List.of()); // the member follows the log again
    return snapshot;
  }

  private static String name(Path file) {
    return file.getFileName().toString();
  }

  void close() {
    if (open) {
      open = false;
      known = new ConcurrentHashMap<>();
      machine.close();
    }
  }
}
