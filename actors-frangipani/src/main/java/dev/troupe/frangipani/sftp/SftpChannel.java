package dev.troupe.frangipani.sftp;

import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXF_WRITE;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXP_ATTRS;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXP_EXTENDED_REPLY;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXP_NAME;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXP_RENAME_OVERWRITE;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FX_BAD_MESSAGE;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FX_EOF;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FX_FAILURE;

import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FileStatus;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.petal.Usage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.sftp.common.SftpException;
import org.apache.sshd.sftp.server.SftpSubsystemConfigurator;

/**
 * The requests of SFTP version 3, with OpenSSH's extensions. They go to the provider's workstation
 * where {@code java.nio.file} has no words for them: the attributes of an open file, the exact
 * target of a link, stats that overlap, and the cause behind a failed check for existence.
 */
final class SftpChannel extends SharedSubsystem {
  private static final String STATVFS = "statvfs@openssh.com";
  private static final String FSTATVFS = "fstatvfs@openssh.com";
  private static final int BLOCK = 4096;

  /** With their versions. */
  private static final Map<String, String> EXTENSIONS =
      Map.of(
          "posix-rename@openssh.com",
          "1",
          "hardlink@openssh.com",
          "1",
          "fsync@openssh.com",
          "1",
          "lsetstat@openssh.com",
          "1",
          "limits@openssh.com",
          "1",
          STATVFS,
          "2",
          FSTATVFS,
          "2");

  private final Volume volume;

  SftpChannel(ChannelSession channel, SftpSubsystemConfigurator configurator, Volume volume) {
    super(channel, configurator);
    this.volume = volume;
  }

  @Override
  protected void appendExtensions(Buffer reply, String versions) {
    EXTENSIONS.forEach(
        (name, number) -> {
          reply.putString(name);
          reply.putString(number);
        });
  }

  @Override
  protected void executeExtendedCommand(Buffer request, int id, String extension)
      throws IOException {
    if (extension.equals(STATVFS) || extension.equals(FSTATVFS)) {
      sendUsage(id, volume.call(FrangipaniClient::usage));
    } else if (EXTENSIONS.containsKey(extension)) {
      super.executeExtendedCommand(request, id, extension);
    } else {
      doUnsupportedExtension(request, id, extension);
    }
  }

  @Override
  protected void doOpen(Buffer request, int id) throws IOException {
    String path = path(request);
    int flags = request.getInt();
    int mode = WireAttributes.read(request).modeOfNew(0666);
    sendOpened(request, id, name -> new OpenFileHandle(this, name, volume, path, flags, mode));
  }

  @Override
  protected int doRead(
      int id,
      String handle,
      long offset,
      int length,
      byte[] data,
      int from,
      AtomicReference<Boolean> eof)
      throws IOException {
    return handle(handle, OpenFileHandle.class).read(offset, ByteBuffer.wrap(data, from, length));
  }

  @Override
  protected void doWrite(
      int id, String handle, long offset, int length, byte[] data, int from, int remaining)
      throws IOException {
    if (length < 0 || length > remaining) {
      throw new SftpException(SSH_FX_BAD_MESSAGE, "A write has fewer bytes than it announces");
    }
    handle(handle, OpenFileHandle.class).write(offset, ByteBuffer.wrap(data, from, length));
  }

  @Override
  protected void doOpenSSHFsync(int id, String handle) throws IOException {
    handle(handle, OpenFileHandle.class).sync();
  }

  @Override
  protected void doStat(Buffer request, int id) throws IOException {
    sendAttributes(id, volume.stat(path(request), true));
  }

  @Override
  protected void doLStat(Buffer request, int id) throws IOException {
    sendAttributes(id, volume.stat(path(request), false));
  }

  @Override
  protected void doFStat(Buffer request, int id) throws IOException {
    sendAttributes(id, handle(request.getString(), OpenFileHandle.class).stat());
  }

  @Override
  protected void doSetStat(Buffer request, int id, String extension, int type, Boolean followLinks)
      throws IOException {
    String path = path(request);
    WireAttributes wanted = WireAttributes.read(request);
    boolean follows = followLinks == null || followLinks;
    if (wanted.size().isEmpty()) {
      volume.change(files -> files.setAttributes(path, follows, wanted.others()));
    } else if (follows) {
      try (OpenFileHandle file = new OpenFileHandle(this, "", volume, path, SSH_FXF_WRITE, 0)) {
        file.set(wanted);
      }
    } else {
      throw new SftpException(SSH_FX_BAD_MESSAGE, "lsetstat cannot set a size");
    }
    sendOk(request, id);
  }

  @Override
  protected void doFSetStat(Buffer request, int id) throws IOException {
    handle(request.getString(), OpenFileHandle.class).set(WireAttributes.read(request));
    sendOk(request, id);
  }

  @Override
  protected void doOpenDir(Buffer request, int id) throws IOException {
    String path = path(request);
    sendOpened(request, id, name -> new ListingHandle(this, name, volume, path));
  }

  @Override
  protected void doReadDir(Buffer request, int id) throws IOException {
    Map<String, FileStatus> entries = handle(request.getString(), ListingHandle.class).next();
    if (entries.isEmpty()) {
      sendStatus(prepareReply(request), id, SSH_FX_EOF, "End of directory");
      return;
    }
    Buffer reply = reply(SSH_FXP_NAME, id);
    reply.putInt(entries.size());
    entries.forEach(
        (name, status) -> {
          reply.putString(name);
          reply.putString(WireAttributes.longName(name, status));
          WireAttributes.write(reply, status);
        });
    send(reply);
  }

  @Override
  protected void doMakeDirectory(Buffer request, int id) throws IOException {
    String path = path(request);
    int mode = WireAttributes.read(request).modeOfNew(0777);
    volume.change(files -> files.mkdir(path, mode));
    sendOk(request, id);
  }

  @Override
  protected void doRemoveFile(int id, String path) throws IOException {
    delete(volume.absolute(path), false);
  }

  @Override
  protected void doRemoveDirectory(int id, String path) throws IOException {
    delete(volume.absolute(path), true);
    Logins.deletedFolder(getServerSession(), volume.absolute(path));
  }

  private void delete(String path, boolean directory) throws SftpException {
    if ((volume.stat(path, false).kind() == FileKind.DIRECTORY) != directory) {
      throw new SftpException(
          SSH_FX_FAILURE, path + (directory ? ": Not a directory" : ": Is a directory"));
    }
    volume.change(files -> files.delete(path));
  }

  @Override
  protected void doRename(int id, String from, String to, int flags) {
    boolean replaces = (flags & SSH_FXP_RENAME_OVERWRITE) != 0;
    volume.change(files -> files.rename(volume.absolute(from), volume.absolute(to), replaces));
  }

  @Override
  protected void createLink(int id, String target, String link, boolean symbolic) {
    String path = volume.absolute(link);
    volume.change(
        files ->
            symbolic ? files.symlink(path, target) : files.link(path, volume.absolute(target)));
  }

  @Override
  protected void doReadLink(Buffer request, int id) throws IOException {
    String path = path(request);
    sendName(id, volume.call(files -> files.readLink(path)));
  }

  @Override
  protected void doRealPath(Buffer request, int id) throws IOException {
    String path = path(request);
    Path real = real(fileSystem.getPath(path));
    if (path.endsWith("/") && Files.exists(real)) {
      volume.stat(path, true); // a Path has dropped the slash at the end
    }
    sendName(id, real.toString());
  }

  /**
   * The last name need not exist: {@code put -r} asks for the directory that it is about to make.
   */
  private static Path real(Path path) throws IOException {
    try {
      return path.toRealPath();
    } catch (NoSuchFileException e) {
      return path.getParent().toRealPath().resolve(path.getFileName());
    }
  }

  @Override
  protected void closeAllHandles() {
    super.closeAllHandles();
    volume.leave();
  }

  private void sendAttributes(int id, FileStatus status) throws IOException {
    Buffer reply = reply(SSH_FXP_ATTRS, id);
    WireAttributes.write(reply, status);
    send(reply);
  }

  /** The fields of statvfs(3). No inodes in all means that they are not counted. */
  private void sendUsage(int id, Usage usage) throws IOException {
    long free = Math.max(0, usage.available()) / BLOCK;
    long all = usage.used() / BLOCK + free;
    long flags = fileSystem.isReadOnly() ? 1 : 0;
    int longestName = 255;
    Buffer reply = reply(SSH_FXP_EXTENDED_REPLY, id);
    for (long field : new long[] {BLOCK, BLOCK, all, free, free, 0, 0, 0, 0, flags, longestName}) {
      reply.putLong(field);
    }
    send(reply);
  }

  private String path(Buffer request) {
    return volume.absolute(request.getString());
  }
}
