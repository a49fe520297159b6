package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.RefusalTexts;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.master.metadata.SnapshotRules;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Seals the files of records in a tree before its snapshot. §3.4 only revokes their leases, but a
 * failed append may have left replicas of different lengths. So the last chunk gets a new version
 * without a primary, see {@link NewVersion}, and the log keeps the length that its members agree
 * on.
 *
 * <p>The client repeats its request until all files are sealed. None gets a lease meanwhile.
 */
public final class Seals {

  private static final class Closed {
    long askedNanos;

    /** Whether the last chunk has turned out to be empty, so that the copy needs none. */
    boolean endsEmpty;
  }

  private final GfsSettings settings;
  private final Servers servers;
  private final Locations locations;

  /** By the id of the file. */
  private final TreeMap<Long, Closed> closed = new TreeMap<>();

  Seals(GfsSettings settings, Servers servers, Locations locations) {
    this.settings = settings;
    this.servers = servers;
    this.locations = locations;
  }

  boolean isClosed(long fileId) {
    return closed.containsKey(fileId);
  }

  /** Why the snapshot cannot be taken yet; empty if all its files are sealed now. */
  public Optional<Refused> seal(Turn turn, long id, NamespacePath tree, Versions chunks) {
    List<FileEntry> files = turn.state().names().recordsAt(tree);
    List<FileEntry> open = files.stream().filter(file -> !isReady(turn, file)).toList();
    if (open.isEmpty()) {
      for (FileEntry file : files) {
        if (!SnapshotRules.isSealed(file)) {
          seal(turn, file, 0);
        }
        closed.remove(file.id());
      }
      return Optional.empty();
    }
    for (FileEntry file : open) {
      Optional<Refused> unreachable = unreachable(turn, id, file);
      if (unreachable.isPresent()) {
        // The other files' writers need not wait for this one.
        files.forEach(other -> closed.remove(other.id()));
        return unreachable;
      }
    }
    for (FileEntry file : files) {
      closed.computeIfAbsent(file.id(), none -> new Closed()).askedNanos = turn.nanos();
    }
    begin(turn, open, chunks);
    return Optional.of(
        new Refused(id, Refusal.NOT_YET, "the lease of " + open.get(0).path() + " has not ended"));
  }

  private boolean isReady(Turn turn, FileEntry file) {
    return SnapshotRules.isSealed(file)
        || last(turn, file).isNew()
        || (isClosed(file.id()) && closed.get(file.id()).endsEmpty);
  }

  private Optional<Refused> unreachable(Turn turn, long id, FileEntry file) {
    ChunkEntry chunk = last(turn, file);
    if (locations.isLost(turn, chunk)) {
      String text = RefusalTexts.lost(chunk.index(), turn.state().holders().of(chunk));
      return Optional.of(new Refused(id, Refusal.FAILED, file.path() + ": " + text));
    }
    boolean answers =
        servers.withGood(chunk).stream().anyMatch(one -> !servers.isSuspected(one, turn.nanos()));
    return answers && locations.mayBegin(turn, chunk, file)
        ? Optional.empty()
        : Optional.of(
            new Refused(
                id, Refusal.NOT_YET, "the chunkservers of " + file.path() + " do not answer"));
  }

  /** A new version reads the whole chunk, so only so many are under way. */
  private void begin(Turn turn, List<FileEntry> open, Versions chunks) {
    int max = settings.master().copiesAtOnce() * servers.all().size();
    for (FileEntry file : open.subList(0, Math.min(max, open.size()))) {
      ChunkEntry chunk = last(turn, file);
      if (chunks.moving(chunk.handle()) == null && chunks.hasSpace()) {
        chunks.begin(turn, chunk, List.of(), false);
      }
    }
  }

  /** A version is settled. That of a closed file gets no primary, so its length stays. */
  void settled(Turn turn, NewVersion version) {
    Closed waiting = closed.get(version.chunk.fileId());
    FileEntry file = waiting == null ? null : turn.state().names().file(version.chunk.fileId());
    if (file != null
        && !SnapshotRules.isSealed(file)
        && last(turn, file).handle() == version.handle()) {
      seal(turn, file, version.length());
      waiting.endsEmpty = version.length() == 0;
    }
  }

  private static void seal(Turn turn, FileEntry file, long inLastChunk) {
    long length = (file.chunks().size() - 1) * file.chunkSize() + inLastChunk;
    if (length != file.length()) {
      turn.record(new GfsEvent.Sealed(file.id(), length));
    }
  }

  private static ChunkEntry last(Turn turn, FileEntry file) {
    return turn.state().chunk(file.chunks().get(file.chunks().size() - 1));
  }

  /** Opens the files of a snapshot whose client has gone. */
  void tick(Turn turn) {
    long timeout = settings.master().suspectAfter().toNanos();
    closed.values().removeIf(file -> turn.nanos() - file.askedNanos > timeout);
  }
}
