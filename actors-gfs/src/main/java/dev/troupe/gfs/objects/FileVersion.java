package dev.troupe.gfs.objects;

import dev.troupe.gfs.FileStatus;
import dev.troupe.kryo.KryoMessage;

/** Names the bytes of a plain file: an append changes its length, and all else its id. */
public record FileVersion(long fileId, long length) implements KryoMessage {

  static FileVersion of(FileStatus file) {
    return new FileVersion(file.fileId(), file.length());
  }
}
