package dev.troupe.frangipani.sftp;

import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXF_APPEND;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXF_CREAT;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXF_EXCL;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXF_READ;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXF_TRUNC;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXF_WRITE;

import dev.troupe.frangipani.FileStatus;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.OpenFlag;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Set;
import org.apache.sshd.sftp.server.Handle;
import org.apache.sshd.sftp.server.SftpSubsystem;

/** An open file of a client. It stays the same file when its name moves or goes. */
final class OpenFileHandle extends Handle {
  /** Where a write has failed that the client has not repeated yet. */
  private record Gap(long position, FrangipaniException cause) {}

  private final Volume volume;
  private final OpenFile file;
  private final boolean appends;
  private boolean changed;
  private Gap gap;

  OpenFileHandle(
      SftpSubsystem channel, String handle, Volume volume, String path, int flags, int mode) {
    super(channel, channel.getDefaultDirectory().resolve(path), handle);
    this.volume = volume;
    appends = (flags & SSH_FXF_APPEND) != 0;
    changed = (flags & (SSH_FXF_WRITE | SSH_FXF_APPEND | SSH_FXF_CREAT)) != 0;
    file = volume.call(files -> files.open(path, openFlags(flags), mode));
  }

  private static Set<OpenFlag> openFlags(int flags) {
    Set<OpenFlag> all = EnumSet.noneOf(OpenFlag.class);
    if ((flags & (SSH_FXF_WRITE | SSH_FXF_APPEND)) != 0) {
      all.add(OpenFlag.WRITE);
    }
    if ((flags & SSH_FXF_READ) != 0 || all.isEmpty()) {
      all.add(OpenFlag.READ);
    }
    if ((flags & SSH_FXF_CREAT) != 0) {
      all.add((flags & SSH_FXF_EXCL) != 0 ? OpenFlag.CREATE_NEW : OpenFlag.CREATE);
    }
    if ((flags & SSH_FXF_TRUNC) != 0) {
      all.add(OpenFlag.TRUNCATE);
    }
    return all;
  }

  int read(long position, ByteBuffer into) {
    return volume.call(files -> files.read(file, position, into));
  }

  /**
   * A client has dozens of writes under way. If one fails and the next did not, the file would have
   * a gap below its size, and a resumed upload would leave it there.
   */
  void write(long position, ByteBuffer source) {
    if (gap != null && position > gap.position()) {
      throw gap.cause();
    }
    long end = position + source.remaining();
    try {
      writeAll(position, source);
    } catch (FrangipaniException e) {
      gap = position < 0 ? gap : new Gap(position, e);
      throw e;
    }
    if (gap != null && end > gap.position()) {
      gap = null;
    }
  }

  private void writeAll(long position, ByteBuffer source) {
    long end = position + source.remaining();
    while (source.hasRemaining()) {
      volume.call(
          files ->
              appends
                  ? files.append(file, source)
                  : files.write(file, end - source.remaining(), source));
    }
  }

  FileStatus stat() {
    return volume.call(files -> files.stat(file));
  }

  void set(WireAttributes wanted) {
    changed = true;
    wanted.size().ifPresent(size -> volume.call(files -> files.truncate(file, size, true)));
    if (wanted.hasOthers()) {
      volume.call(files -> files.setAttributes(file, wanted.others()));
    }
  }

  void sync() {
    volume.call(files -> files.sync(file));
  }

  @Override
  public void close() throws IOException {
    super.close();
    volume.close(file, changed);
  }
}
