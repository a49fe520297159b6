package dev.troupe.frangipani.sftp;

import static org.apache.sshd.sftp.common.SftpConstants.SSH_FILEXFER_ATTR_ACMODTIME;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FILEXFER_ATTR_PERMISSIONS;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FILEXFER_ATTR_SIZE;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FILEXFER_ATTR_UIDGID;

import dev.troupe.frangipani.Attributes;
import dev.troupe.frangipani.FileStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import org.apache.sshd.common.util.buffer.Buffer;

/**
 * Attributes as version 3 of SFTP carries them. SSHD's own coding drops the set-id and sticky bits,
 * and the times after 2038.
 */
record WireAttributes(OptionalLong size, Attributes others) {
  private static final Attributes NONE = Attributes.ofOwner(null, null);
  private static final DateTimeFormatter RECENT =
      DateTimeFormatter.ofPattern("MMM ppd HH:mm", Locale.US);
  private static final DateTimeFormatter DISTANT =
      DateTimeFormatter.ofPattern("MMM ppd  yyyy", Locale.US);

  static WireAttributes read(Buffer in) {
    int flags = in.getInt();
    OptionalLong size =
        (flags & SSH_FILEXFER_ATTR_SIZE) != 0
            ? OptionalLong.of(in.getLong())
            : OptionalLong.empty();
    boolean owned = (flags & SSH_FILEXFER_ATTR_UIDGID) != 0;
    Integer uid = owned ? id(in.getInt()) : null;
    Integer gid = owned ? id(in.getInt()) : null;
    Integer mode = (flags & SSH_FILEXFER_ATTR_PERMISSIONS) != 0 ? in.getInt() & 07777 : null;
    boolean timed = (flags & SSH_FILEXFER_ATTR_ACMODTIME) != 0;
    Instant accessed = timed ? Instant.ofEpochSecond(in.getUInt()) : null;
    Instant modified = timed ? Instant.ofEpochSecond(in.getUInt()) : null;
    return new WireAttributes(size, new Attributes(mode, uid, gid, modified, accessed, null));
  }

  /** As in chown(2), -1 leaves it as it is. */
  private static Integer id(int id) {
    return id == -1 ? null : id;
  }

  boolean hasOthers() {
    return !others.equals(NONE);
  }

  int modeOfNew(int otherwise) {
    return Objects.requireNonNullElse(others.mode(), otherwise) & ~Volume.UMASK;
  }

  static void write(Buffer out, FileStatus status) {
    out.putInt(
        SSH_FILEXFER_ATTR_SIZE
            | SSH_FILEXFER_ATTR_UIDGID
            | SSH_FILEXFER_ATTR_PERMISSIONS
            | SSH_FILEXFER_ATTR_ACMODTIME);
    out.putLong(status.size());
    out.putInt(status.uid());
    out.putInt(status.gid());
    out.putInt(status.mode() | status.kind().type());
    out.putUInt(seconds(status.accessed()));
    out.putUInt(seconds(status.modified()));
  }

  private static long seconds(Instant time) {
    return Math.max(0, Math.min(time.getEpochSecond(), 0xFFFF_FFFFL));
  }

  /** The line of {@code ls -l}, which sftp prints as it comes. */
  static String longName(String name, FileStatus status) {
    Instant modified = Instant.ofEpochSecond(seconds(status.modified()));
    boolean recent = Duration.between(modified, Instant.now()).abs().toDays() < 180;
    return String.format(
        Locale.ROOT,
        "%s %4d %-8d %-8d %8d %s %s",
        letters(status),
        status.links(),
        Integer.toUnsignedLong(status.uid()),
        Integer.toUnsignedLong(status.gid()),
        status.size(),
        (recent ? RECENT : DISTANT).format(modified.atOffset(ZoneOffset.UTC)),
        name);
  }

  private static String letters(FileStatus status) {
    StringBuilder letters =
        new StringBuilder(
            switch (status.kind()) {
              case FILE -> "-";
              case DIRECTORY -> "d";
              case SYMLINK -> "l";
              case FIFO -> "p";
              case SOCKET -> "s";
              case CHARACTER_DEVICE -> "c";
              case BLOCK_DEVICE -> "b";
            });
    for (int who = 2; who >= 0; who--) {
      int bits = status.mode() >> (3 * who);
      String special = who == 0 ? "Tt" : "Ss";
      letters.append((bits & 4) == 0 ? '-' : 'r').append((bits & 2) == 0 ? '-' : 'w');
      letters.append(((status.mode() & (01000 << who)) == 0 ? "-x" : special).charAt(bits & 1));
    }
    return letters.toString();
  }
}
