package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.GfsMessage.Snapshot;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.Optional;

/**
 * Snapshots and copy on write (§3.4).
 *
 * <p>The bytes below a file's {@link FileEntry#length()} are <b>sealed</b>, and only sealed bytes
 * are shared. A chunk with sealed bytes never grows: its writer gets a copy. The paper copies only
 * while the count of references is above one. But a client may remember the chunk as that of a file
 * which has left it, and would then read another file's bytes.
 */
public final class SnapshotRules {

  private SnapshotRules() {}

  public static Decision snapshot(Namespace names, Snapshot ask) {
    String fromText = NamespacePathRules.normal(ask.from());
    String toText = NamespacePathRules.normal(ask.to());
    Optional<String> problem =
        NamespacePathRules.problem(fromText).or(() -> NamespacePathRules.problem(toText));
    if (problem.isPresent()) {
      return NamespaceRules.bad(ask.id(), problem.get());
    }
    NamespacePath from = NamespacePath.of(fromText);
    NamespacePath to = NamespacePath.of(toText);
    Namespace.Entry source = names.entry(from);
    if (source == null) {
      return NamespaceRules.notFound(ask.id(), from);
    }
    Optional<Decision> refused = refusalOfTarget(names, ask.id(), to);
    if (refused.isPresent()) {
      return refused.get();
    }
    return names.isTooLongAt(source, toText)
        ? NamespaceRules.tooLong(ask.id())
        : Decision.done(ask.id(), new GfsEvent.SnapshotTaken(fromText, toText));
  }

  /** Why a copy cannot get this path; empty if it can. */
  public static Optional<Decision> refusalOfTarget(Namespace names, long id, NamespacePath to) {
    return names.entry(to) != null
        ? Optional.of(Decision.refused(id, Refusal.ALREADY_EXISTS, to + " is there already"))
        : NamespaceRules.fileAbove(names, to).map(file -> NamespaceRules.notAFolder(id, file));
  }

  /** Whether all chunks of a file are sealed, so that no lease lets it grow. */
  public static boolean isSealed(FileEntry file) {
    return file.chunks().size() == file.chunksFor(file.length());
  }

  /** Whether its last chunk is sealed but has space, so that a writer needs a copy of it first. */
  public static boolean needsCopy(FileEntry file) {
    return file.length() % file.chunkSize() != 0;
  }

  /** Whether a client that asks for this chunk of the file may be told a lease of this handle. */
  public static boolean mayWrite(FileEntry file, int index, long handle) {
    int last = file.chunks().size() - 1;
    return index <= last
        && file.chunks().get(index) == handle
        && !(index == last && needsCopy(file));
  }
}
