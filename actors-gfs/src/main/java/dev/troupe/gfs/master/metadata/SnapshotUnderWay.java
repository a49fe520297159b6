package dev.troupe.gfs.master.metadata;

/**
 * The snapshot of a large tree, while its names are copied. The paper locks the tree for that time
 * (§4.1). We keep the immutable names of the snapshot's moment instead, so nobody waits. Their
 * chunks must stay: meanwhile the master forgets no deleted file, and a file that replaces its last
 * chunk leaves a deleted copy of itself.
 *
 * <p>No checkpoint holds this, so none is written meanwhile.
 *
 * @param source all names at the snapshot's moment
 * @param copyId the top folder of the copy
 * @param next null when all is copied
 */
public record SnapshotUnderWay(
    GivenAnswers.Key request,
    NamespacePath to,
    Namespace source,
    long copyId,
    NamespaceCopy.Level next) {

  SnapshotUnderWay at(NamespaceCopy.Level level) {
    return new SnapshotUnderWay(request, to, source, copyId, level);
  }

  /** Whether the snapshot may have yet to share the last chunk of this file. */
  boolean needsLastChunkOf(FileEntry file) {
    FileEntry then = source.file(file.id());
    if (then == null || then.isDraft() || then.isPacked() || !SnapshotRules.needsCopy(then)) {
      return false;
    }
    int last = then.chunksFor(then.length()) - 1;
    return then.chunks().get(last).equals(file.chunks().get(last));
  }
}
