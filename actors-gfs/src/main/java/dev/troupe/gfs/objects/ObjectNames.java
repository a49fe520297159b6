package dev.troupe.gfs.objects;

import dev.troupe.gfs.FileStatus;
import java.util.Iterator;
import java.util.Optional;

/** The master's namespace as the rules for objects read it. A folder's id is negative. */
public interface ObjectNames {
  /** Stands for no file or folder. */
  long NONE = 0;

  /** A name in a folder. */
  record Child(String name, long id) {
    boolean isFolder() {
      return id < 0;
    }

    String key() {
      return isFolder() ? name + "/" : name;
    }
  }

  /** The id of what has a valid path, or {@link #NONE}. */
  long find(String path);

  /** The id of what has this name in a folder, or {@link #NONE}. */
  long child(long folder, String name);

  /** A folder's children from a name on, in the order of UTF-16. */
  Iterator<Child> children(long folder, String from);

  /** Of a file or folder that has this path. */
  FileStatus status(long id, String path);

  /** Empty unless the file has a path. */
  Optional<FileStatus> namedFile(long id);

  /** In the form of {@link ObjectMetadata#pack}; null if there are none. They mark a folder. */
  byte[] metadata(long id);

  /** Whether a folder has no children. */
  default boolean isEmpty(long folder) {
    return !children(folder, "").hasNext();
  }

  /** An empty folder is a key too, so a listing never searches a tree that has none. */
  default boolean isKey(long folder) {
    return metadata(folder) != null || isEmpty(folder);
  }
}
