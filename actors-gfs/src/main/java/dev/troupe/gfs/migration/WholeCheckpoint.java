package dev.troupe.gfs.migration;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.common.FileRow;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.ChunkTable;
import dev.troupe.gfs.master.metadata.GivenAnswers;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.NamespaceEditor;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.List;

/**
 * A checkpoint all in one snapshot. Release 0.2 has stored these, and so have 0.3 to 0.5 until they
 * logged {@link Upgraded}.
 *
 * @param holders each set of holders once
 * @param holdersOfChunks an index into those for each chunk; empty if no holders are known
 * @param handleBounds the ranges of handles that were given out
 */
@Growing
public record WholeCheckpoint(
    List<Folder> folders,
    List<File> files,
    List<ChunkEntry> chunks,
    List<GivenAnswers.Given> answers,
    long lastFileId,
    long lastHandle,
    List<String> retiring,
    List<List<String>> holders,
    List<Integer> holdersOfChunks,
    List<Long> handleBounds)
    implements KryoMessage {

  /** A folder and when it was made. */
  public record Folder(NamespacePath path, long madeMillis) implements KryoMessage {}

  /** The parts of a {@code FileEntry}. */
  public record File(
      long id,
      FileKind kind,
      NamespacePath path,
      long chunkSize,
      int replication,
      long length,
      long modifiedMillis,
      long deletedMillis,
      List<Long> chunks)
      implements KryoMessage {

    void addTo(NamespaceEditor edit) {
      edit.add(
          FileRow.created(id, kind, chunkSize, replication, modifiedMillis)
              .sized(length, chunks.size(), chunks.isEmpty() ? id : chunks.get(0))
              .placed(id, 0, "", deletedMillis));
      for (int index = 0; index < chunks.size(); index++) {
        edit.setChunk(id, index, chunks.get(index));
      }
      if (path != null) {
        edit.publish(id, path, modifiedMillis);
      }
    }
  }

  public Metadata state() {
    NamespaceEditor edit = new NamespaceEditor(Namespace.EMPTY.tables());
    folders.forEach(folder -> edit.makeFolder(folder.path(), folder.madeMillis()));
    files.forEach(file -> file.addTo(edit));
    for (int i = 0; i < chunks.size(); i++) {
      ChunkEntry chunk = chunks.get(i);
      List<String> nodes =
          holdersOfChunks.isEmpty() ? List.of() : holders.get(holdersOfChunks.get(i));
      edit.change(tables -> ChunkTable.withNew(tables, chunk, nodes));
    }
    return new Metadata(edit.names(), answers, retiring, lastFileId, lastHandle, handleBounds);
  }
}
