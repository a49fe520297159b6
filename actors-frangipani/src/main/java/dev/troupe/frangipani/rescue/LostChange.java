package dev.troupe.frangipani.rescue;

import dev.troupe.frangipani.FileStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.apache.pekko.util.ByteString;

/**
 * A change of one file that does not reach the shared disk.
 *
 * @param names the file's path, as far as the workstation knows it
 * @param what in words, such as "its deletion"
 * @param copy present if the file's bytes have changed
 */
public record LostChange(List<String> names, String what, Optional<Copy> copy) {
  /**
   * The file as the workstation had it.
   *
   * @param pages by their offsets; all changed bytes are among them
   * @param isWhole false if unchanged bytes are missing, which the workstation had not cached
   */
  public record Copy(
      FileStatus status,
      Map<String, ByteString> xattrs,
      SortedMap<Long, byte[]> pages,
      boolean isWhole) {}

  public String path() {
    return "/" + String.join("/", names);
  }
}
