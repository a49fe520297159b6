package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.common.FileRow;
import dev.troupe.gfs.common.FolderRow;
import java.util.AbstractList;
import java.util.List;
import java.util.Objects;

/**
 * A file in one state of the master. It looks up its path and its chunks only when it is asked for
 * them, so it costs the same at any depth and size.
 */
public final class FileEntry {
  private final FileRow row;
  private final Namespace names;

  /** Null until it is needed. */
  private Namespace.Place place;

  FileEntry(FileRow row, Namespace names) {
    this.row = row;
    this.names = names;
  }

  /** One whose path is known. */
  FileEntry(FileRow row, Namespace names, NamespacePath path) {
    this(row, names);
    place = new Namespace.Place(path == null ? 0 : FolderRow.ROOT, path, 0);
  }

  /** A new file without any chunks, as it will be. */
  public static FileEntry created(
      long id, FileKind kind, NamespacePath path, long chunkSize, int replication, long millis) {
    return new FileEntry(
        FileRow.created(id, kind, chunkSize, replication, millis), Namespace.EMPTY, path);
  }

  /** A draft as it will be. */
  public FileEntry published(NamespacePath newPath, long newLength, long millis) {
    FileRow sized = row.sized(newLength, chunksFor(newLength), row.firstChunk()).from(0);
    return new FileEntry(
        sized.placed(id(), FolderRow.ROOT, "", 0).modified(millis), names, newPath);
  }

  public FileRow row() {
    return row;
  }

  public long id() {
    return row.id();
  }

  public FileKind kind() {
    return row.kind();
  }

  public long chunkSize() {
    return row.chunkSize();
  }

  public int replication() {
    return row.replication();
  }

  /**
   * Mostly 0. Of a copy of a file of records, the id that the records' checksums cover; of a draft,
   * the file that it continues.
   */
  public long origin() {
    return row.origin();
  }

  /** Of a plain file its length; of a draft or a file of records, its sealed bytes. */
  public long length() {
    return row.length();
  }

  /** When it was published, or last got a chunk. */
  long modifiedMillis() {
    return row.modifiedMillis();
  }

  /** Null for a draft and for a deleted file; of a hidden one the path that it had. */
  public NamespacePath path() {
    return place().path();
  }

  /** Since when it is garbage; 0 while it is not. */
  public long deletedMillis() {
    return row.folder() == 0 || !names.hasGarbage() ? row.deletedMillis() : place().deletedMillis();
  }

  /** Handles, in order (§2.6.1). */
  public List<Long> chunks() {
    return new AbstractList<>() {
      @Override
      public Long get(int index) {
        return names.handle(row, Objects.checkIndex(index, row.chunks()));
      }

      @Override
      public int size() {
        return row.chunks();
      }
    };
  }

  public boolean isDraft() {
    return row.kind() == FileKind.PLAIN
        && row.folder() == 0
        && row.deletedMillis() == 0
        && !isPack();
  }

  /** Whether it has no path, and holds the bytes of small files. */
  public boolean isPack() {
    return row.isPack();
  }

  /** Whether its bytes are in a pack, so that it has no chunks. */
  public boolean isPacked() {
    return row.isPacked();
  }

  /** Whether its chunk may go to full disks, where only a compaction can free any space. */
  public boolean mayOverdraw() {
    return isPack() && isOpen() && names.pack(id()).ofCompaction();
  }

  /** The file whose chunks have the bytes: its pack, or itself. */
  public FileEntry holder() {
    return isPacked() ? names.file(row.packId()) : this;
  }

  /** Up to so many of the files with a path whose bytes this pack has. */
  public List<FileEntry> namedInPack(int max) {
    return PackTable.named(names, id(), max);
  }

  /** Whether no path leads to its bytes, since it is hidden or a pack of deleted files alone. */
  public boolean isOutOfReach() {
    return isPack() ? namedInPack(1).isEmpty() : isHidden();
  }

  /** Whether it is deleted for good. */
  public boolean isDeleted() {
    return deletedMillis() != 0;
  }

  /** Whether it is deleted, but can be undeleted (§4.4). Its chunks keep their replicas. */
  public boolean isHidden() {
    return row.folder() != 0 && names.hidden().size() > 0 && place().top() == FolderRow.HIDDEN;
  }

  /** Whether its chunks may still grow. */
  public boolean isOpen() {
    if (isPack()) {
      return !isDeleted() && names.pack(id()).open();
    }
    return isDraft() || (kind() == FileKind.RECORDS && !isDeleted() && !isHidden());
  }

  /** What each whole replica of a chunk has at least: all chunks but the last are full. */
  public long minLength(int chunk) {
    if (isPack()) {
      return isDeleted() ? 0 : names.pack(id()).length();
    }
    return chunk < row.chunks() - 1 ? chunkSize() : Math.max(0, length() - chunk * chunkSize());
  }

  /** How many chunks so many bytes take. */
  int chunksFor(long bytes) {
    return Math.toIntExact((bytes + chunkSize() - 1) / chunkSize());
  }

  public FileStatus status() {
    return row.status(path() == null ? "" : path().toString());
  }

  private Namespace.Place place() {
    if (place == null) {
      place = names.place(row.folder(), row.name());
    }
    return place;
  }

  @Override
  public String toString() {
    return row.toString();
  }
}
