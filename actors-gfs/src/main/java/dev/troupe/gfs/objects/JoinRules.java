package dev.troupe.gfs.objects;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsSettings;
import java.util.List;
import java.util.OptionalLong;

/** Decides whether the chunks of several files can be those of one: only its last may be short. */
public final class JoinRules {
  private JoinRules() {}

  /**
   * The chunk size with which parts of this length can be joined without copying.
   *
   * @param length -1 if it is not known
   */
  public static long chunkSizeOfPart(long length) {
    return length < 0
        ? 0
        : Math.max(GfsSettings.LEAST_CHUNK, Math.min(GfsSettings.MOST_CHUNK, length));
  }

  /** The chunk size of the joined file; empty if the bytes must be copied. */
  public static OptionalLong chunkSize(List<FileStatus> parts) {
    FileStatus first = parts.get(0);
    long size = parts.size() == 1 ? first.chunkSize() : Math.min(first.length(), first.chunkSize());
    if (size < GfsSettings.LEAST_CHUNK) {
      return OptionalLong.empty();
    }
    long offset = 0;
    for (FileStatus part : parts) {
      boolean fits = part.chunks() > 1 ? part.chunkSize() == size : part.length() <= size;
      if (!fits || offset % size != 0) {
        return OptionalLong.empty();
      }
      offset += part.length();
    }
    return OptionalLong.of(size);
  }
}
