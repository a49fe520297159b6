package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.Refused;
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
final class MasterSeals {

  private static final class Closed {
    long askedNanos;

    /** Whether the last chunk has turned out to be empty, so that the copy needs none. */
    boolean endsEmpty;
  }

  private final GfsSettings settings;
  private final MasterServers servers;
  private final MasterLocations locations;

  /** By the id of the file. */
  private final TreeMap<Long, Closed> closed = new TreeMap<>();

  MasterSeals(GfsSettings settings, MasterServers servers, MasterLocations locations) {
    this.settings = settings;
    this.servers = servers;
    this.locations = locations;
  }

  boolean isClosed(long fileId) {
    return closed.containsKey(fileId);
  }

  /** Why the snapshot cannot be taken yet; empty if all its files are sealed now. */
  Optional<Refused> seal(MasterTurn turn, long id, NamespacePath tree, MasterChunks chunks) {
    List<MasterFile> files = turn.state().names().recordsAt(tree);
    List<MasterFile> open = files.stream().filter(file -> !isReady(turn, file)).toList();
    if (open.isEmpty()) {
      for (MasterFile file : files) {
        if (!SnapshotRules.isSealed(file)) {
          seal(turn, file, 0);
        }
        closed.remove(file.id());
      }
      return Optional.empty();
    }
    for (MasterFile file : open) {
      Optional<Refused> unreachable = unreachable(turn, id, file);
      if (unreachable.isPresent()) {
        // The other files' writers need not wait for this one.
        files.forEach(other -> closed.remove(other.id()));
        return unreachable;
      }
    }
    for (MasterFile file : files) {
      closed.computeIfAbsent(file.id(), none -> new Closed()).askedNanos = turn.nanos();
    }
    begin(turn, open, chunks);
    return Optional.of(
        new Refused(id, Refusal.NOT_YET, "the lease of " + open.get(0).path() + " has not ended"));
  }

  private boolean isReady(MasterTurn turn, MasterFile file) {
    return SnapshotRules.isSealed(file)
        || last(turn, file).isNew()
        || (isClosed(file.id()) && closed.get(file.id()).endsEmpty);
  }

  private Optional<Refused> unreachable(MasterTurn turn, long id, MasterFile file) {
    MasterChunk chunk = last(turn, file);
    if (locations.isLost(turn, chunk)) {
      String text = GfsClientRules.lost(chunk.index(), turn.state().holders().of(chunk));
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
  private void begin(MasterTurn turn, List<MasterFile> open, MasterChunks chunks) {
    int most = settings.master().copiesAtOnce() * servers.all().size();
    for (MasterFile file : open.subList(0, Math.min(most, open.size()))) {
      MasterChunk chunk = last(turn, file);
      if (chunks.moving(chunk.handle()) == null && chunks.hasRoom()) {
        chunks.begin(turn, chunk, List.of(), false);
      }
    }
  }

  /** A version is settled. That of a closed file gets no primary, so its length stays. */
  void settled(MasterTurn turn, NewVersion version) {
    Closed waiting = closed.get(version.chunk.fileId());
    MasterFile file = waiting == null ? null : turn.state().names().file(version.chunk.fileId());
    if (file != null
        && !SnapshotRules.isSealed(file)
        && last(turn, file).handle() == version.handle()) {
      seal(turn, file, version.length());
      waiting.endsEmpty = version.length() == 0;
    }
  }

  private static void seal(MasterTurn turn, MasterFile file, long inLastChunk) {
    long length = (file.chunks().size() - 1) * file.chunkSize() + inLastChunk;
    if (length != file.length()) {
      turn.record(new GfsEvent.Sealed(file.id(), length));
    }
  }

  private static MasterChunk last(MasterTurn turn, MasterFile file) {
    return turn.state().chunk(file.chunks().get(file.chunks().size() - 1));
  }

  /** Opens the files of a snapshot whose client has gone. */
  void tick(MasterTurn turn) {
    long patience = settings.master().suspectAfter().toNanos();
    closed.values().removeIf(file -> turn.nanos() - file.askedNanos > patience);
  }
}
