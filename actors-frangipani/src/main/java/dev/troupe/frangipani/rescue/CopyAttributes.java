package dev.troupe.frangipani.rescue;

import dev.troupe.frangipani.FileStatus;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Gives a saved copy its file's owner, permissions and extended attributes, where it may. */
final class CopyAttributes {
  private static final String USER = "user.";

  private final Path file;
  private final List<String> missing = new ArrayList<>();

  private CopyAttributes(Path file) {
    this.file = file;
  }

  /** Returns the words for those that the local disk or account lacks; empty if there are none. */
  static String apply(Path file, LostChange.Copy copy) {
    CopyAttributes saved = new CopyAttributes(file);
    copy.xattrs().forEach((name, value) -> saved.setXattr(name, value.toArray()));
    FileStatus status = copy.status();
    // A mount shows user and group 0 as its own account.
    if (status.uid() != 0) {
      saved.set("unix:uid", status.uid(), "owner " + Integer.toUnsignedString(status.uid()));
    }
    if (status.gid() != 0) {
      saved.set("unix:gid", status.gid(), "group " + Integer.toUnsignedString(status.gid()));
    }
    // Without setuid and setgid, which have no effect on a mount.
    saved.set("unix:mode", status.mode() & 0777, "mode " + Integer.toOctalString(status.mode()));
    return saved.missing.isEmpty() ? "" : ", without its " + String.join(", ", saved.missing);
  }

  private void setXattr(String name, byte[] value) {
    if (name.startsWith(USER)) {
      set("user:" + name.substring(USER.length()), ByteBuffer.wrap(value), "attribute " + name);
    } else {
      missing.add("attribute " + name);
    }
  }

  private void set(String attribute, Object value, String inWords) {
    try {
      Files.setAttribute(file, attribute, value);
    } catch (IOException | UnsupportedOperationException | IllegalArgumentException refused) {
      missing.add(inWords);
    }
  }
}
