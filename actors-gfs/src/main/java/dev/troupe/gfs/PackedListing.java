package dev.troupe.gfs;

import dev.troupe.gfs.MasterTables.Table;
import dev.troupe.gfs.Namespace.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Some children of a folder as the rows that the master stores. It only copies them, and the client
 * makes the objects.
 *
 * <p>The folder's path comes first. Each child is its id, negative for a folder, and its row.
 */
final class PackedListing {

  /** About what a child takes. */
  private static final int CHILD_BYTES = 48;

  private PackedListing() {}

  /** Reads each page of files once. */
  static byte[] pack(Namespace names, NamespacePath folder, List<Entry> children) {
    long[] ids = new long[children.size()];
    Arrays.setAll(ids, i -> children.get(i).fileId());
    Arrays.sort(ids);
    byte[][] files = names.tables().of(Table.FILES).getAll(ids);
    Packer out = new Packer(ids.length * CHILD_BYTES).text(folder.asFolder());
    for (Entry child : children) {
      byte[] row =
          child.isFolder()
              ? names.tables().get(Table.FOLDERS, child.folderId())
              : files[Arrays.binarySearch(ids, child.fileId())];
      out.wide(child.isFolder() ? -child.folderId() : child.fileId());
      out.number(row.length).copy(row, 0, row.length);
    }
    return out.toBytes();
  }

  static List<FileStatus> unpack(byte[] packed) {
    Unpacker in = new Unpacker(packed);
    String above = in.text() + "/";
    List<FileStatus> all = new ArrayList<>();
    while (!in.isAtEnd()) {
      long id = in.wide();
      byte[] bytes = new byte[in.count()];
      in.copyTo(bytes, 0, bytes.length);
      if (id < 0) {
        FolderRow row = FolderRow.unpack(-id, bytes);
        all.add(row.status(above.concat(row.name())));
      } else {
        FileRow row = FileRow.unpack(id, bytes);
        all.add(row.status(above.concat(row.name())));
      }
    }
    return all;
  }
}
