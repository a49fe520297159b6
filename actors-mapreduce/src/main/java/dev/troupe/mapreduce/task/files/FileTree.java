package dev.troupe.mapreduce.task.files;

import dev.troupe.mapreduce.task.Split;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The names in a file system, for a {@link FileWalk}. */
public interface FileTree {

  /** What an entry is. */
  enum Kind {
    FOLDER,
    PLAIN,
    RECORDS
  }

  /**
   * A file or folder.
   *
   * @param chunkBytes length of a file's chunks, but for the last
   * @param fileId tells it from later files of the same path; 0 if the file system has none
   * @param modifiedMillis likewise 0 if it is not known
   */
  record Entry(
      String path, Kind kind, long length, long chunkBytes, long fileId, long modifiedMillis) {
    public Entry(String path, Kind kind, long length, long chunkBytes, long fileId) {
      this(path, kind, length, chunkBytes, fileId, 0);
    }

    public Entry(String path, Kind kind, long length, long chunkBytes) {
      this(path, kind, length, chunkBytes, 0);
    }

    public boolean isFolder() {
      return kind == Kind.FOLDER;
    }

    /** These bytes of this very file. */
    public Split range(long start, long end) {
      return new Split(path, start, end, length, fileId);
    }

    String name() {
      return path.substring(path.lastIndexOf('/') + 1);
    }
  }

  /** A folder's path from the root, without links, so that its parents can be found. */
  default String absolute(String folder) {
    return folder;
  }

  /** What is at a path, if anything. */
  CompletionStage<Optional<Entry>> stat(String path);

  /** What is in a folder; of a file, the file itself. Fails, and says why, if neither is there. */
  CompletionStage<List<Entry>> list(String path);
}
