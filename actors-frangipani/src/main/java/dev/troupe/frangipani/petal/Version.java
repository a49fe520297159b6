package dev.troupe.frangipani.petal;

import dev.troupe.kryo.KryoMessage;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * One version of a block. An empty one hides the older versions that snapshots still need.
 *
 * @param stamp drawn for each write: replicas with equal stamps have equal bytes
 * @param bytes null in a listing, and where they are damaged
 */
@InternalApi
public record Version(BlockKey key, long stamp, int length, byte[] bytes) implements KryoMessage {
  /** To write this removes the version of that key. */
  public static Version removal(BlockKey key) {
    return new Version(key, 0, 0, new byte[0]);
  }

  static boolean haveBytes(List<Version> versions) {
    return versions.stream().anyMatch(version -> version.bytes != null && version.bytes.length > 0);
  }

  public boolean isRemoval() {
    return stamp == 0;
  }

  public Version with(byte[] content) {
    return new Version(key, stamp, length, content);
  }
}
