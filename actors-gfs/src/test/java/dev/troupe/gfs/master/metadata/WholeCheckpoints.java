package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.common.FolderRow;
import dev.troupe.gfs.master.metadata.Tables.Table;
import dev.troupe.gfs.master.metadata.table.PackedTable;
import dev.troupe.gfs.migration.WholeCheckpoint;
import dev.troupe.gfs.migration.WholeCheckpoint.File;
import dev.troupe.gfs.migration.WholeCheckpoint.Folder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes checkpoints as release 0.2 did. */
public final class WholeCheckpoints {
  private WholeCheckpoints() {}

  public static WholeCheckpoint of(Metadata state) {
    List<File> files = new ArrayList<>();
    state.names().files().after(0).forEach(file -> files.add(stored(file)));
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

  private static File stored(FileEntry file) {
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
}
