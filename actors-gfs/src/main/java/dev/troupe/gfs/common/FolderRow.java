package dev.troupe.gfs.common;

import dev.troupe.gfs.ContentSummary;
import dev.troupe.gfs.FileAttributes;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;

/**
 * A folder as it is stored. Checkpoints hold these bytes. No event names a folder's id, so two
 * masters may number the same folders differently.
 *
 * @param parent the id of the folder that it is in; 0 for {@link #ROOT} and its two siblings
 * @param below all that is in it, at any depth
 * @param longest no path below it has more bytes behind its own; deletions do not lower it
 */
public record FolderRow(
    long id,
    FileAttributes attributes,
    long parent,
    String name,
    long modifiedMillis,
    Totals below,
    int longest) {

  public static final long ROOT = 1;

  /** Holds what can be undeleted, each under its {@code HiddenName}. */
  public static final long HIDDEN = 2;

  /** Holds the folders that are deleted for good, until they are taken apart. */
  public static final long GARBAGE = 3;

  /**
   * The sums over a tree.
   *
   * @param records how many of the files are files of records
   * @param space the lengths, each times its file's replication
   */
  public record Totals(long files, long folders, long records, long length, long space) {
    public static final Totals NONE = new Totals(0, 0, 0, 0, 0);

    public static Totals unpack(Unpacker in) {
      return new Totals(in.number(), in.number(), in.number(), in.number(), in.number());
    }

    public Packer pack(Packer out) {
      return out.number(files).number(folders).number(records).number(length).number(space);
    }

    public ContentSummary summary() {
      return new ContentSummary(files, folders, length, space);
    }

    public Totals plus(Totals more, int times) {
      return new Totals(
          files + times * more.files,
          folders + times * more.folders,
          records + times * more.records,
          length + times * more.length,
          space + times * more.space);
    }
  }

  public static FolderRow made(long id, long millis) {
    return new FolderRow(id, FileAttributes.NONE, 0, "", millis, Totals.NONE, 0);
  }

  public static FolderRow unpack(long id, byte[] bytes) {
    Unpacker in = new Unpacker(bytes);
    return new FolderRow(
        id, FileRow.unpack(in), in.number(), in.text(), in.number(), Totals.unpack(in), in.count());
  }

  public byte[] pack() {
    Packer out = FileRow.pack(new Packer(64), attributes).number(parent).text(name);
    return below.pack(out.number(modifiedMillis)).number(longest).toBytes();
  }

  public FileStatus status(String path) {
    return new FileStatus(path, 0, FileKind.FOLDER, 0, 0, 0, 0, modifiedMillis, attributes, 0);
  }

  /** With itself. */
  public Totals totals() {
    return below.plus(new Totals(0, 1, 0, 0, 0), 1);
  }

  public FolderRow placed(long newId, long newParent, String newName) {
    return new FolderRow(newId, attributes, newParent, newName, modifiedMillis, below, longest);
  }

  public FolderRow described(FileAttributes newAttributes, long newModifiedMillis) {
    return new FolderRow(id, newAttributes, parent, name, newModifiedMillis, below, longest);
  }

  public FolderRow grown(Totals more, int pathBytes) {
    return new FolderRow(
        id,
        attributes,
        parent,
        name,
        modifiedMillis,
        below.plus(more, 1),
        Math.max(longest, pathBytes));
  }
}
