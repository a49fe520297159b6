package dev.troupe.gfs.common;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Some children of a folder as the rows that the master stores. It only copies them, and the client
 * makes the objects.
 *
 * <p>The folder's path comes first. Each child is its id, negative for a folder, and its row.
 */
public final class PackedListing {

  /** About what a child takes. */
  private static final int CHILD_BYTES = 48;

  private PackedListing() {}

  /** Starts a listing of so many children, which {@link #add} then takes. */
  public static Packer begin(String folder, int children) {
    return new Packer(children * CHILD_BYTES).text(folder);
  }

  public static void add(Packer out, long id, byte[] row) {
    out.wide(id);
    out.number(row.length).copy(row, 0, row.length);
  }

  /** Reads either answer to a {@code ListFolder}. */
  public static GfsMessage.Listing of(GfsMessage.Answer answer) {
    return answer instanceof GfsMessage.Rows rows
        ? new GfsMessage.Listing(rows.id(), unpack(rows.files()), rows.more())
        : (GfsMessage.Listing) answer;
  }

  private static List<FileStatus> unpack(byte[] packed) {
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
