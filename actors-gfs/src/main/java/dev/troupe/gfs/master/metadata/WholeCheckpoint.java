package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.common.FileRow;
import dev.troupe.gfs.common.FolderRow;
import dev.troupe.gfs.master.metadata.Tables.Table;
import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.annotation.InternalApi;
import org.pcollections.TreePSet;

/**
 * A checkpoint as release 0.2 reads and writes it: all in one snapshot. The master writes these
 * until it {@link Metadata#isUpgraded is upgraded}, and {@link Checkpoint}s from then on.
 *
 * @param holders each set of holders once
 * @param holdersOfChunks an index into those for each chunk; empty if no holders are known
 * @param handleBounds as {@link GivenHandles#bounds()}
 */
@Growing
@InternalApi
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

  /** The parts of a {@link FileEntry}. */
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

    static File of(FileEntry file) {
      return new File(
          file.id(),
          file.kind(),
          file.path(),
          file.chunkSize(),
          file.replication(),
          file.length(),
          file.modifiedMillis(),
          file.deletedMillis(),
          List.copyOf(file.chunks()));
    }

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

  public static WholeCheckpoint of(Metadata state) {
    List<File> files = new ArrayList<>();
    state.names().files().after(0).forEach(file -> files.add(File.of(file)));
    List<ChunkEntry> chunks = new ArrayList<>();
    Map<List<String>, Integer> sets = new LinkedHashMap<>();
    List<Integer> setOfChunk = new ArrayList<>();
    for (ChunkEntry chunk : state.chunks().after(0)) {
      chunks.add(chunk);
      setOfChunk.add(sets.computeIfAbsent(state.holders().of(chunk), set -> sets.size()));
    }
    boolean known = sets.keySet().stream().anyMatch(set -> !set.isEmpty());
    return new WholeCheckpoint(
        folders(state.names()),
        files,
        chunks,
        state.answers().all(),
        state.nextFileId() - 1,
        state.nextHandle() - 1,
        List.copyOf(state.holders().retiring()),
        known ? List.copyOf(sets.keySet()) : List.of(),
        known ? setOfChunk : List.of(),
        state.handles().bounds());
  }

  /** Sorted by path, so each stands behind those above it. */
  private static List<Folder> folders(Namespace names) {
    List<Folder> folders = new ArrayList<>();
    for (var row : names.tables().of(Table.FOLDERS).from(FolderRow.GARBAGE + 1, PackedTable.NONE)) {
      FolderRow folder = FolderRow.unpack(row.number(), row.value());
      NamespacePath path = names.place(folder.parent(), folder.name()).path();
      folders.add(new Folder(path, folder.modifiedMillis()));
    }
    folders.sort(Comparator.comparing(Folder::path));
    return folders;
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
    return new Metadata(
        edit.names(),
        GivenAnswers.of(answers),
        TreePSet.from(retiring),
        lastFileId,
        GivenHandles.of(handleBounds, lastHandle, edit.names()),
        false);
  }
}
