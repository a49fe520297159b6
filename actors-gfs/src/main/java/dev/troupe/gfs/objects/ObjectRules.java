package dev.troupe.gfs.objects;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.ObjectMessage.PutObject;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Judges requests about objects and buckets. A rule declines by an {@link ObjectException}. */
public final class ObjectRules {
  private ObjectRules() {}

  static long bucket(ObjectNames names, String path) {
    long id = new ObjectKey(path, "").problem().isEmpty() ? names.find(path) : ObjectNames.NONE;
    if (id >= 0) {
      throw ObjectProblem.NO_SUCH_BUCKET.because("there is no such bucket");
    }
    return id;
  }

  /** The id of a key's object. */
  public static long existing(ObjectNames names, ObjectKey key) {
    long id = find(names, key);
    if (id == ObjectNames.NONE) {
      throw ObjectProblem.NO_SUCH_KEY.because("the key has no object");
    }
    return id;
  }

  private static long find(ObjectNames names, ObjectKey key) {
    long bucket = bucket(names, key.bucket());
    if (key.key().isEmpty()) {
      return bucket;
    }
    long id = key.problem().isEmpty() ? names.find(key.path()) : ObjectNames.NONE;
    boolean isObject = key.isFolder() ? id < 0 && names.isKey(id) : id > 0;
    return isObject ? id : ObjectNames.NONE;
  }

  private static Optional<StoredObject> present(ObjectNames names, ObjectKey key) {
    long id = find(names, key);
    return id == ObjectNames.NONE
        ? Optional.empty()
        : Optional.of(
            new StoredObject(
                key.key(),
                names.status(id, key.path()),
                ObjectMetadata.unpack(names.metadata(id))));
  }

  /** Returns the sources if the put may happen. */
  public static List<FileStatus> checkPut(ObjectNames names, PutObject put) {
    ObjectKey key = put.key();
    checkKey(key);
    checkMetadata(put.metadata());
    if (key.isFolder() && put.length() > 0) {
      throw ObjectProblem.BAD_KEY.because("a key that ends with / is a folder, which has no bytes");
    }
    if (!key.key().isEmpty()) {
      put.condition().check(present(names, key));
    } else if (names.find(key.bucket()) < 0) {
      throw ObjectProblem.BUCKET_EXISTS.because(key.bucket() + " is there already");
    }
    checkNoConflict(names, key);
    return put.sources().stream().map(source -> unchanged(names, source)).toList();
  }

  private static void checkKey(ObjectKey key) {
    Optional<String> problem = key.problem();
    if (problem.isPresent()) {
      throw ObjectProblem.BAD_KEY.because(problem.get());
    }
  }

  /** Also fails for bytes that no later listing or append could read. */
  public static void checkMetadata(byte[] packed) {
    if (packed.length > ObjectMetadata.MAX_BYTES) {
      throw ObjectProblem.METADATA_TOO_LARGE.because(
          "the metadata have "
              + packed.length
              + " bytes, and "
              + ObjectMetadata.MAX_BYTES
              + " are allowed");
    }
    if (!Arrays.equals(ObjectMetadata.unpack(packed).pack(), packed)) {
      throw new IllegalArgumentException("the metadata are damaged");
    }
  }

  private static void checkNoConflict(ObjectNames names, ObjectKey key) {
    String[] parts = key.path().substring(1).split("/", -1);
    long at = names.find("/");
    for (int i = 0; i < parts.length && at != ObjectNames.NONE; i++) {
      at = names.child(at, parts[i]);
      boolean needsFolder = key.isFolder() || i < parts.length - 1;
      if (needsFolder ? at > 0 : at < 0) {
        String path = "/" + String.join("/", Arrays.copyOf(parts, i + 1));
        throw ObjectProblem.CONFLICT.because(path + " cannot be both a file and a folder");
      }
    }
  }

  private static FileStatus unchanged(ObjectNames names, FileVersion source) {
    return names
        .namedFile(source.fileId())
        .filter(file -> file.kind() == FileKind.PLAIN && file.length() == source.length())
        .orElseThrow(ObjectRules::sourceChanged);
  }

  static ObjectException sourceChanged() {
    return ObjectProblem.SOURCE_CHANGED.because("a source was deleted, replaced or appended to");
  }

  /** The events that delete an object, or with the empty key the bucket. */
  public static List<GfsEvent> delete(ObjectNames names, ObjectKey key, Condition condition) {
    Optional<StoredObject> present = present(names, key);
    condition.check(present);
    if (present.isEmpty()) {
      return List.of();
    }
    if (key.isFolder() && !names.isEmpty(names.find(key.path()))) {
      if (key.key().isEmpty()) {
        throw ObjectProblem.BUCKET_NOT_EMPTY.because(key.bucket() + " is not empty");
      }
      return List.of(new GfsEvent.MetadataSet(key.path(), null));
    }
    return List.of(new GfsEvent.Deleted(withImpliedFolders(names, key)));
  }

  /**
   * The highest path that is there only for this key's sake. A folder with a mode, or in one,
   * stays.
   */
  private static String withImpliedFolders(ObjectNames names, ObjectKey key) {
    String path = key.path();
    long folder = names.find(key.bucket());
    int start = key.bucket().length() + 1;
    int end = path.indexOf('/', start);
    int top = end;
    while (end >= 0) {
      boolean isInGuarded = hasMode(names, folder);
      folder = names.child(folder, path.substring(start, end));
      start = end + 1;
      end = path.indexOf('/', start);
      if (names.metadata(folder) != null
          || hasSeveral(names, folder)
          || isInGuarded
          || hasMode(names, folder)) {
        top = end;
      }
    }
    return top < 0 ? path : path.substring(0, top);
  }

  private static boolean hasMode(ObjectNames names, long folder) {
    return names.status(folder, "").attributes().permission() >= 0;
  }

  private static boolean hasSeveral(ObjectNames names, long folder) {
    Iterator<ObjectNames.Child> children = names.children(folder, "");
    children.next();
    return children.hasNext();
  }
}
