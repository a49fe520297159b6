package dev.troupe.gfs.objects;

import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.kryo.KryoMessage;
import java.util.Optional;

/**
 * Names an object.
 *
 * @param bucket the path of any folder, such as {@code /photos}; no put makes it, and it stays when
 *     its last key goes
 * @param key the path below it; with a slash at its end it names a folder
 */
public record ObjectKey(String bucket, String key) implements KryoMessage {
  /** Whether it names a folder, which has no bytes. */
  public boolean isFolder() {
    return key.isEmpty() || key.endsWith("/");
  }

  /** The path of its file or folder. */
  public String path() {
    return key.isEmpty()
        ? bucket
        : bucket + "/" + key.substring(0, key.length() - (isFolder() ? 1 : 0));
  }

  /** Why GFS cannot hold this key; empty if it can. */
  public Optional<String> problem() {
    return bucket.equals("/") || bucket.isEmpty()
        ? Optional.of("the root is no bucket")
        : NamespacePathRules.problem(path());
  }
}
