package dev.troupe.gfs;

import java.util.List;

/** Applies the events by which files come to share chunks, and cease to (§3.4). */
final class SharingEvents {

  private SharingEvents() {}

  static MasterState after(MasterState state, GfsEvent.Sharing event, long millis) {
    if (event instanceof GfsEvent.SnapshotTaken taken) {
      return state.copied(NamespacePath.of(taken.from()), NamespacePath.of(taken.to()), millis);
    } else if (event instanceof GfsEvent.Sealed sealed) {
      return sealed(state, sealed.fileId(), sealed.length());
    } else if (event instanceof GfsEvent.LastChunkCopied copied) {
      MasterFile file = state.names().file(copied.fileId());
      int last = file.chunks().size() - 1;
      return sealed(
          state.withSharedChunk(file.id(), last, copied.handle()),
          file.id(),
          last * file.chunkSize());
    } else if (event instanceof GfsEvent.Reopened opened) {
      return state.withDraftOf(opened.draftId(), opened.fileId(), opened.length(), millis);
    }
    return appended(state, (GfsEvent.Appended) event, millis);
  }

  private static MasterState sealed(MasterState state, long fileId, long length) {
    return state.withLength(fileId, length, state.names().file(fileId).modifiedMillis());
  }

  private static MasterState appended(MasterState state, GfsEvent.Appended event, long millis) {
    MasterFile draft = state.names().file(event.draftId());
    MasterFile file = state.names().file(draft.origin());
    MasterState now = state;
    int first = (int) (file.length() / file.chunkSize());
    for (int index = first; index < file.chunksFor(event.length()); index++) {
      now = now.withSharedChunk(file.id(), index, draft.chunks().get(index));
    }
    return now.withLength(file.id(), event.length(), millis)
        .after(new GfsEvent.DraftDropped(draft.id()), millis)
        .after(new GfsEvent.Forgotten(List.of(draft.id())), millis);
  }
}
