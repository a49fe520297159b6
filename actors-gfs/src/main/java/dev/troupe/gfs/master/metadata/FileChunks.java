package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.common.FileRow;
import java.util.List;

/** Changes which chunks a file has, and with that the chunks' counts of references. */
final class FileChunks {

  private FileChunks() {}

  static void add(NamespaceEditor edit, FileRow file, long handle) {
    ChunkEntry chunk = new ChunkEntry(handle, file.id(), file.chunks(), 0, 0);
    edit.change(tables -> ChunkTable.withNew(tables, chunk, List.of()));
    put(edit, file, file.chunks(), handle);
  }

  static void putShared(NamespaceEditor edit, FileRow file, int index, long handle) {
    if (index == file.chunks() || edit.names().handle(file, index) != handle) {
      edit.change(tables -> ChunkTable.shared(tables, handle, file.id(), index));
      put(edit, file, index, handle);
    }
  }

  /** Adds all chunks of other files to a draft. */
  static void adopt(NamespaceEditor edit, long draftId, List<Long> fileIds) {
    for (long fileId : fileIds) {
      for (long handle : edit.names().file(fileId).chunks()) {
        FileRow draft = edit.names().file(draftId).row();
        putShared(edit, draft, draft.chunks(), handle);
      }
    }
  }

  private static void put(NamespaceEditor edit, FileRow file, int index, long handle) {
    if (index < file.chunks()) {
      release(edit, file, index);
    }
    edit.setChunk(file.id(), index, handle);
    int chunks = Math.max(file.chunks(), index + 1);
    edit.update(file, file.sized(file.length(), chunks, index == 0 ? handle : file.firstChunk()));
  }

  /** A draft gives up the chunks behind the length with which it is published. */
  static void finish(NamespaceEditor edit, FileEntry file, long length, long millis) {
    FileRow row = file.row();
    int kept = Math.min(row.chunks(), file.chunksFor(length));
    releaseFrom(edit, row, kept);
    edit.update(row, row.sized(length, kept, row.firstChunk()).modified(millis).from(0));
  }

  /** The row of a new file, which shares so many bytes of another. It is not stored yet. */
  static FileRow share(NamespaceEditor edit, FileEntry file, long id, long length) {
    if (file.isPacked()) {
      PackTable.add(edit, id, file.row().range());
      return file.row().placed(id, 0, "", 0).sized(length, 0, id);
    }
    int chunks = file.chunksFor(length);
    for (int i = 0; i < chunks; i++) {
      int index = i;
      long handle = file.chunks().get(index);
      edit.change(tables -> ChunkTable.shared(tables, handle, id, index));
      edit.setChunk(id, index, handle);
    }
    return file.row().placed(id, 0, "", 0).sized(length, chunks, file.row().firstChunk());
  }

  static void forget(NamespaceEditor edit, long fileId) {
    FileRow file = edit.names().file(fileId).row();
    if (file.isPacked()) {
      PackTable.remove(edit, fileId, file.range());
    }
    releaseFrom(edit, file, 0);
    edit.forget(fileId);
  }

  private static void releaseFrom(NamespaceEditor edit, FileRow file, int first) {
    for (int index = first; index < file.chunks(); index++) {
      release(edit, file, index);
      edit.setChunk(file.id(), index, null);
    }
  }

  private static void release(NamespaceEditor edit, FileRow file, int index) {
    long handle = edit.names().handle(file, index);
    edit.change(tables -> ChunkTable.released(tables, handle, file.id(), index));
  }
}
