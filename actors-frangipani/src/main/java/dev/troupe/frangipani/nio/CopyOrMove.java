package dev.troupe.frangipani.nio;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.troupe.frangipani.Attributes;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FileStatus;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.vfs.SpecialCalls;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.util.ByteString;

/** {@code Files.copy} and {@code Files.move}, within one mount or between two. */
record CopyOrMove(FrangipaniPath source, FrangipaniPath target, List<CopyOption> options) {
  void copy() throws IOException {
    allowOnly(REPLACE_EXISTING, COPY_ATTRIBUTES, NOFOLLOW_LINKS);
    FileStatus status = source.stat(!options.contains(NOFOLLOW_LINKS));
    if (clearTarget(status)) {
      duplicate(status, options.contains(COPY_ATTRIBUTES));
    }
  }

  void move() throws IOException {
    allowOnly(REPLACE_EXISTING, ATOMIC_MOVE, NOFOLLOW_LINKS);
    if (!source.sharesFileSystem(target)) {
      moveBetweenMounts();
    } else if (options.contains(ATOMIC_MOVE)) {
      rename(true);
    } else if (options.contains(REPLACE_EXISTING)) {
      replace();
    } else {
      renameToNewName();
    }
  }

  private void renameToNewName() throws IOException {
    try {
      rename(false);
    } catch (FileSystemException e) {
      // Of a directory that moves into itself the JDK says first that the name is taken.
      boolean taken = Failures.is(e, Reason.INVALID) && target.statIfExists().isPresent();
      throw taken ? new FileAlreadyExistsException(target.toString()) : e;
    }
  }

  private void rename(boolean replace) throws IOException {
    source.call(target, client -> client.rename(source.absolute(), target.absolute(), replace));
  }

  /** Atomic, unless a file replaces a directory or a directory a file. */
  private void replace() throws IOException {
    try {
      rename(true);
    } catch (FileSystemException e) {
      if (!Failures.is(e, Reason.IS_DIRECTORY) && !Failures.is(e, Reason.NOT_DIRECTORY)) {
        throw e;
      } else if (clearTarget(source.stat(false))) {
        rename(false);
      }
    }
  }

  private void moveBetweenMounts() throws IOException {
    if (options.contains(ATOMIC_MOVE)) {
      throw new AtomicMoveNotSupportedException(
          source.toString(), target.toString(), "they are on different mounts");
    }
    FileStatus status = source.stat(false);
    if (status.kind() == FileKind.DIRECTORY && status.size() > 0) {
      throw new DirectoryNotEmptyException(source.toString());
    }
    Path parent = source.toAbsolutePath().resolveSibling(".");
    source.getFileSystem().provider().checkAccess(parent, AccessMode.WRITE);
    if (clearTarget(status)) {
      duplicate(status, true);
      target.call(client -> client.sync()); // else a crash could leave neither
      Files.delete(source);
    }
  }

  /** False if the target is the source, so that nothing is to be done. */
  private boolean clearTarget(FileStatus status) throws IOException {
    Optional<FileStatus> old = target.statIfExists();
    if (old.isEmpty()) {
      return true;
    } else if (source.isSameFile(status, target, old.get())) {
      return false;
    } else if (!options.contains(REPLACE_EXISTING)) {
      throw new FileAlreadyExistsException(target.toString());
    } else if (!Permissions.allows(status.mode(), AccessMode.READ)) {
      throw new AccessDeniedException(source.toString());
    }
    Files.delete(target);
    return true;
  }

  private void duplicate(FileStatus status, boolean withAttributes) throws IOException {
    FileAttribute<?> mode = PosixFilePermissions.asFileAttribute(Permissions.of(status.mode()));
    switch (status.kind()) {
      case DIRECTORY -> Files.createDirectory(target, mode);
      case SYMLINK -> Files.createSymbolicLink(/* link= */ target, source.readLink());
      case FILE -> copyBytes(mode);
      case FIFO, SOCKET, CHARACTER_DEVICE, BLOCK_DEVICE ->
          target.call(
              client ->
                  new SpecialCalls(client)
                      .mknod(target.absolute(), status.kind(), status.mode(), status.device()));
    }
    if (withAttributes) {
      InodeView.of("unix", target, NOFOLLOW_LINKS)
          .set(
              new Attributes(
                  status.mode(),
                  status.uid(),
                  status.gid(),
                  status.modified(),
                  status.accessed(),
                  null));
      boolean follow = status.kind() != FileKind.SYMLINK;
      Map<String, ByteString> xattrs =
          source.call(client -> new SpecialCalls(client).xattrs(source.absolute(), follow));
      target.call(client -> new SpecialCalls(client).addXattrs(target.absolute(), xattrs));
    }
  }

  private void copyBytes(FileAttribute<?> mode) throws IOException {
    try (FileChannel from = FileChannel.open(source)) {
      FileChannel to = FileChannel.open(target, Set.of(WRITE, CREATE_NEW), mode);
      try (to) {
        Transfers.copySparse(from, 0, from.size(), to);
      } catch (IOException e) {
        discardTarget(e);
        throw e;
      }
    }
  }

  private void discardTarget(IOException cause) {
    try {
      Files.delete(target);
    } catch (IOException e) {
      cause.addSuppressed(e);
    }
  }

  private void allowOnly(CopyOption... allowed) {
    if (!List.of(allowed).containsAll(options)) {
      throw new UnsupportedOperationException(options + " are not all among " + List.of(allowed));
    }
  }
}
