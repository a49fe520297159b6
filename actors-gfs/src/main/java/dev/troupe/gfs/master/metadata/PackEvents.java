package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.common.FileRow;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.protocol.GfsEvent;

/** Applies the events by which small files enter and leave packs. */
final class PackEvents {

  private PackEvents() {}

  static Metadata after(Metadata state, GfsEvent.PackEvent event, long millis) {
    if (event instanceof GfsEvent.DraftPacked packed) {
      return state.edited(edit -> addDraft(edit, packed, millis)).withLastFileId(packed.fileId());
    } else if (event instanceof GfsEvent.PackOpened opened) {
      return state.edited(edit -> open(edit, opened, millis)).withLastFileId(opened.packId());
    } else if (event instanceof GfsEvent.PackClosed closed) {
      PackEntry pack = state.names().pack(closed.packId());
      return state.edited(
          edit ->
              PackTable.put(
                  edit,
                  new PackEntry(
                      pack.id(), false, pack.ofCompaction(), pack.length(), pack.liveBytes())));
    } else if (event instanceof GfsEvent.PackDropped dropped) {
      return state.edited(edit -> drop(edit, dropped.packId(), millis));
    } else if (event instanceof GfsEvent.FilesMoved moved) {
      return state.edited(edit -> move(edit, moved));
    }
    return state.edited(edit -> unpack(edit, (GfsEvent.Unpacked) event));
  }

  /** A pack is not among the files without a path until it is dropped, so nothing gives it up. */
  private static void open(NamespaceEditor edit, GfsEvent.PackOpened event, long millis) {
    long id = event.packId();
    edit.put(
        FileRow.created(id, FileKind.PLAIN, event.size(), event.replication(), millis)
            .inPack(id, 0));
    PackTable.put(edit, new PackEntry(id, true, event.ofCompaction(), 0, 0));
  }

  private static void drop(NamespaceEditor edit, long packId, long millis) {
    if (edit.names().pack(packId).liveBytes() != 0) {
      throw new IllegalStateException("pack " + packId + " still has files");
    }
    PackTable.drop(edit, packId);
    edit.add(edit.names().file(packId).row().placed(packId, 0, "", millis));
  }

  private static void addDraft(NamespaceEditor edit, GfsEvent.DraftPacked event, long millis) {
    PackRange range = event.range();
    int replication = edit.names().file(range.packId()).replication();
    edit.put(
        FileRow.created(event.fileId(), FileKind.PLAIN, event.chunkSize(), replication, millis)
            .sized(range.length(), 0, event.fileId())
            .inPack(range.packId(), range.offset()));
    PackTable.add(edit, event.fileId(), range);
  }

  private static void move(NamespaceEditor edit, GfsEvent.FilesMoved event) {
    for (int i = 0; i < event.fileIds().size(); i++) {
      FileRow file = edit.names().file(event.fileIds().get(i)).row();
      FileRow moved = file.inPack(event.packId(), event.offsets().get(i));
      PackTable.remove(edit, file.id(), file.range());
      PackTable.add(edit, file.id(), moved.range());
      edit.put(moved);
    }
  }

  private static void unpack(NamespaceEditor edit, GfsEvent.Unpacked event) {
    FileRow file = edit.names().file(event.fileId()).row();
    long handle = edit.names().file(event.draftId()).chunks().get(0);
    PackTable.remove(edit, file.id(), file.range());
    FileChunks.putShared(edit, file.inPack(0, 0), 0, handle);
    FileChunks.forget(edit, event.draftId());
  }
}
