package dev.troupe.frangipani.sftp;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.scp.common.ScpSourceStreamResolver;
import org.apache.sshd.scp.common.helpers.DefaultScpFileOpener;
import org.apache.sshd.scp.common.helpers.LocalFileScpSourceStreamResolver;
import org.apache.sshd.scp.common.helpers.ScpTimestampCommandDetails;
import org.apache.sshd.sftp.common.SftpHelper;

/** How the old protocol of scp opens files. */
final class ScpFiles extends DefaultScpFileOpener {
  private final Path home;
  private final Runnable afterUpload;
  private final boolean sendsTimes;

  ScpFiles(Path home, Runnable afterUpload, boolean sendsTimes) {
    this.home = home;
    this.afterUpload = afterUpload;
    this.sendsTimes = sendsTimes;
  }

  /** Without the bits of {@link Volume#UMASK}. */
  static Set<PosixFilePermission> masked(Set<PosixFilePermission> permissions) {
    Set<PosixFilePermission> kept = new HashSet<>(permissions);
    kept.removeAll(SftpHelper.permissionsToAttributes(Volume.UMASK));
    return kept;
  }

  /**
   * SSHD would take a backslash for a separator, drop a slash at the end, and not say why it cannot
   * reach a path.
   */
  @Override
  public Path resolveLocalPath(Session session, FileSystem files, String name) throws IOException {
    Path path = files.getPath(Volume.absolute(home, name));
    try {
      files.provider().checkAccess(name.endsWith("/") ? path.resolve(".") : path);
    } catch (NoSuchFileException e) {
      files.provider().checkAccess(path.getParent());
    }
    return path;
  }

  /** As in a shell, a pattern passes over hidden files and must match something. */
  @Override
  public Iterable<Path> getMatchingFilesToSend(Session session, Path directory, String pattern)
      throws IOException {
    List<Path> matches = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, pattern)) {
      entries.forEach(matches::add);
    }
    matches.removeIf(
        path -> path.getFileName().toString().startsWith(".") && !pattern.startsWith("."));
    if (matches.isEmpty()) {
      throw new NoSuchFileException(directory.resolve(pattern).toString());
    }
    return matches;
  }

  /** Makes a directory, and leaves its attributes for later. */
  @Override
  public Path resolveIncomingFilePath(
      Session session,
      Path local,
      String name,
      boolean preserve,
      Set<PosixFilePermission> permissions,
      ScpTimestampCommandDetails time)
      throws IOException {
    return super.resolveIncomingFilePath(session, local, name, false, permissions, time);
  }

  @Override
  public OutputStream openWrite(
      Session session,
      Path file,
      long size,
      Set<PosixFilePermission> permissions,
      OpenOption... options)
      throws IOException {
    FileChannel upload =
        FileChannel.open(
            file,
            Set.of(
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(masked(permissions)));
    return Channels.newOutputStream(upload);
  }

  @Override
  public void closeWrite(
      Session session,
      Path file,
      long size,
      Set<PosixFilePermission> permissions,
      OutputStream stream)
      throws IOException {
    stream.close();
    afterUpload.run();
  }

  /**
   * {@link Files#isRegularFile} hides a failure, and the copy would lack the file without a word.
   */
  @Override
  public boolean sendAsRegularFile(Session session, Path path, LinkOption... options)
      throws IOException {
    return getLocalBasicFileAttributes(session, path, options).isRegularFile();
  }

  @Override
  public ScpSourceStreamResolver createScpSourceStreamResolver(Session session, Path path)
      throws IOException {
    return new LocalFileScpSourceStreamResolver(path, this) {
      @Override
      public ScpTimestampCommandDetails getTimestamp() throws IOException {
        return sendsTimes ? super.getTimestamp() : null;
      }
    };
  }
}
