package dev.troupe.frangipani;

import java.io.IOException;
import org.apache.pekko.annotation.InternalApi;

/** What an inode is. */
public enum FileKind {
  FILE('f', 0100000),
  DIRECTORY('d', 0040000),
  SYMLINK('l', 0120000),
  FIFO('p', 0010000),
  SOCKET('s', 0140000),
  CHARACTER_DEVICE('c', 0020000),
  BLOCK_DEVICE('b', 0060000);

  /** On the disk. */
  @InternalApi public final char code;

  private final int type;

  FileKind(char code, int type) {
    this.code = code;
    this.type = type;
  }

  /** A FIFO, a socket or a device. It has no bytes, and only a kernel can open it. */
  public boolean isSpecial() {
    return this != FILE && this != DIRECTORY && this != SYMLINK;
  }

  /** Returns its bits of {@code st_mode}. */
  @InternalApi
  public int type() {
    return type;
  }

  @InternalApi
  public static FileKind of(int code) throws IOException {
    for (FileKind kind : values()) {
      if (kind.code == code) {
        return kind;
      }
    }
    throw new IOException("no kind of file: " + code);
  }
}
