package dev.troupe.gfs.objects;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import java.util.HexFormat;

/**
 * One version of an object.
 *
 * @param file a plain file, a folder, or a file of records, which cannot be read as an object
 */
public record StoredObject(String key, FileStatus file, ObjectMetadata metadata) {
  private static final String MD5_OF_NOTHING = "d41d8cd98f00b204e9800998ecf8427e";

  /**
   * Never empty, and without quotes. Clients take one with a dash for no MD5, and do not check it.
   */
  public String etag() {
    if (!metadata.etag().isEmpty()) {
      return metadata.etag();
    }
    HexFormat hex = HexFormat.of();
    return file.kind() == FileKind.FOLDER
        ? MD5_OF_NOTHING
        : hex.toHexDigits(file.fileId()) + hex.toHexDigits(file.length()) + "-1";
  }
}
