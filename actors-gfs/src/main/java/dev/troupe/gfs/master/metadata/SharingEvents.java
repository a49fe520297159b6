package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.protocol.GfsEvent;
import java.util.List;

/** Applies the events by which files come to share chunks, and cease to (§3.4). */
final class SharingEvents {

  private SharingEvents() {}

  static Metadata after(Metadata state, GfsEvent.Sharing event, long millis) {
    if (event instanceof GfsEvent.SnapshotTaken taken) {
      return state.copied(NamespacePath.of(taken.from()), NamespacePath.of(taken.to()), millis);
    } else if (event instanceof GfsEvent.SnapshotBegun begun) {
      return begun(state, begun);
    } else if (event instanceof GfsEvent.SnapshotAdvanced step) {
      return advanced(state, step.most());
    } else if (event instanceof GfsEvent.SnapshotEnded end) {
      return ended(state, end.placed(), millis);
    } else if (event instanceof GfsEvent.Sealed sealed) {
      return sealed(state, sealed.fileId(), sealed.length());
    } else if (event instanceof GfsEvent.LastChunkCopied copied) {
      FileEntry file = state.names().file(copied.fileId());
      int last = file.chunks().size() - 1;
      return sealed(
          keepingLastChunk(state, file, millis).withSharedChunk(file.id(), last, copied.handle()),
          file.id(),
          last * file.chunkSize());
    } else if (event instanceof GfsEvent.Adopted adopted) {
      return state.edited(edit -> FileChunks.adopt(edit, adopted.draftId(), adopted.fileIds()));
    } else if (event instanceof GfsEvent.Reopened opened) {
      return state.withDraftOf(opened.draftId(), opened.fileId(), opened.length(), millis);
    }
    return appended(state, (GfsEvent.Appended) event, millis);
  }

  private static Metadata begun(Metadata state, GfsEvent.SnapshotBegun event) {
    Namespace names = state.names();
    NamespaceCopy copy = new NamespaceCopy(names, names, state.nextFileId() - 1);
    NamespaceCopy.Level top = copy.begin(names.entry(NamespacePath.of(event.from())).folderId());
    GivenAnswers.Key request = new GivenAnswers.Key(event.node(), event.actor(), event.id());
    return state.withSnapshot(
        copy.names(),
        copy.lastFileId(),
        new SnapshotUnderWay(request, NamespacePath.of(event.to()), names, top.copyId(), top));
  }

  private static Metadata advanced(Metadata state, int max) {
    SnapshotUnderWay running = state.snapshot();
    NamespaceCopy copy = new NamespaceCopy(running.source(), state.names(), state.nextFileId() - 1);
    NamespaceCopy.Level next = copy.advance(running.next(), max);
    return state.withSnapshot(copy.names(), copy.lastFileId(), running.at(next));
  }

  private static Metadata ended(Metadata state, boolean placed, long millis) {
    SnapshotUnderWay running = state.snapshot();
    Namespace.Entry copy = new Namespace.Entry(0, running.copyId());
    NamespaceEditor edit = new NamespaceEditor(state.names().tables());
    long id = state.nextFileId();
    if (placed) {
      edit.move(copy, running.to(), millis);
    } else {
      edit.discard(copy, new HiddenName(id, "", millis).asGarbage(1));
    }
    return state.withSnapshot(edit.names(), id, null);
  }

  /** A deleted copy of the file holds the chunk that a {@link SnapshotUnderWay} may yet need. */
  private static Metadata keepingLastChunk(Metadata state, FileEntry file, long millis) {
    if (state.snapshot() == null || !state.snapshot().needsLastChunkOf(file)) {
      return state;
    }
    long id = state.nextFileId();
    return state
        .withDraftOf(id, file.id(), file.length(), millis)
        .after(new GfsEvent.DraftDropped(id), millis);
  }

  private static Metadata sealed(Metadata state, long fileId, long length) {
    return state.withLength(fileId, length, state.names().file(fileId).modifiedMillis());
  }

  private static Metadata appended(Metadata state, GfsEvent.Appended event, long millis) {
    FileEntry draft = state.names().file(event.draftId());
    FileEntry file = state.names().file(draft.origin());
    Metadata now = keepingLastChunk(state, file, millis);
    int first = (int) (file.length() / file.chunkSize());
    for (int index = first; index < file.chunksFor(event.length()); index++) {
      now = now.withSharedChunk(file.id(), index, draft.chunks().get(index));
    }
    if (event.length() != file.length()) {
      now = now.edited(edit -> edit.keepHeaders(file.id(), file.id()));
    }
    return now.withLength(file.id(), event.length(), millis)
        .after(new GfsEvent.DraftDropped(draft.id()), millis)
        .after(new GfsEvent.Forgotten(List.of(draft.id())), millis);
  }
}
