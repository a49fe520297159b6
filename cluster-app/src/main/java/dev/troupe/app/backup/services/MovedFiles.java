package dev.troupe.app.backup.services;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.commons.io.function.IOConsumer;

/**
 * The files that a backup without a snapshot has missed, because they were renamed into folders
 * that it had passed. A file keeps its id when it moves, so listings before and after tell them.
 */
final class MovedFiles {

  interface Listing {
    void forEach(IOConsumer<FileStatus> visitor) throws IOException;
  }

  private final Listing live;

  /** Sorted. A set of ten million boxed ids would not fit into the command's heap. */
  private final long[] before;

  private final BitSet met = new BitSet();

  MovedFiles(Listing live) throws IOException {
    this.live = live;
    LongStream.Builder ids = LongStream.builder();
    live.forEach(
        file -> {
          if (file.kind() != FileKind.FOLDER) {
            ids.add(file.fileId());
          }
        });
    before = ids.build().sorted().toArray();
  }

  synchronized void meet(FileStatus file) {
    int at = indexOf(file);
    if (at >= 0) {
      met.set(at);
    }
  }

  /** The present paths of those that the backup has not met. The others were deleted. */
  synchronized List<String> paths() throws IOException {
    List<String> paths = new ArrayList<>();
    if (met.cardinality() < before.length) {
      live.forEach(
          file -> {
            int at = indexOf(file);
            if (at >= 0 && !met.get(at)) {
              paths.add(file.path());
            }
          });
    }
    return paths;
  }

  private int indexOf(FileStatus file) {
    return Arrays.binarySearch(before, file.fileId());
  }
}
