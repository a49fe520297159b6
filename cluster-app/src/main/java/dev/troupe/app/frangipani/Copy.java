package dev.troupe.app.frangipani;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.LocalNames;
import dev.troupe.app.Parallel;
import dev.troupe.app.gfs.Progress;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import dev.troupe.frangipani.vfs.SpecialCalls;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.io.function.IORunnable;

/**
 * Copies between this machine and Frangipani, in either direction. A file gets its name when it is
 * whole, so a failed copy leaves the file that it was to replace.
 *
 * <p>A draft is synced before it is renamed, so a write that fails late costs no old file. One sync
 * in Frangipani writes all that is dirty, so a batch of drafts shares it.
 */
public final class Copy {
  /**
   * @param replace existing files
   * @param sparse turns long runs of zeros into holes
   */
  public record Options(boolean recursive, boolean replace, boolean sparse) {}

  /** One file, folder or link; {@code from} is empty for standard input. */
  public record Step(Optional<Path> from, Path to, FileKind kind, long bytes) {}

  private static final int S_IFMT = 0170000;
  private static final int BATCH_FILES = 256;
  private static final long BATCH_BYTES = 16 << 20;
  private static final byte[] ZEROS = new byte[FrangipaniClient.MOST_BYTES];

  private final Drafts drafts;
  private final Options options;
  private final Map<Path, Step> steps = new LinkedHashMap<>();
  private final List<Path> sockets = new ArrayList<>();

  /** Drafts stay open until their sync, as their mode may forbid to open them again. */
  private final Map<Step, FileChannel> unsynced = new ConcurrentHashMap<>();

  public Copy(FsConnection connection, Options options) {
    this.drafts = connection.drafts();
    this.options = options;
  }

  /** Plans the copy of standard input. */
  public void addInput(Path to) throws IOException {
    add(new Step(Optional.empty(), to, FileKind.FILE, 0));
  }

  /**
   * Plans the copy of a file or folder. As with {@code cp -RH}, links inside a folder stay links.
   */
  public void add(Path from, Path to, LinkOption... links) throws IOException {
    BasicFileAttributes source = Files.readAttributes(from, BasicFileAttributes.class, links);
    if (source.isSymbolicLink()) {
      add(new Step(Optional.of(from), to, FileKind.SYMLINK, 0));
    } else if (source.isOther() && links.length > 0) {
      if (((int) Files.getAttribute(from, "unix:mode", links) & S_IFMT) != FileKind.SOCKET.type()) {
        throw CommandFailure.failed(
            from + " is a FIFO or a device: copy its folder with `cp -a` and `troupe fs mount`");
      }
      sockets.add(from);
    } else if (!source.isDirectory()) {
      add(new Step(Optional.of(from), to, FileKind.FILE, source.size()));
    } else if (options.recursive()) {
      add(new Step(Optional.of(from), to, FileKind.DIRECTORY, 0));
      for (Path child : FileTrees.children(from)) {
        String name = LocalNames.text(child.getFileName());
        add(child, to.resolve(LocalNames.path(to.getFileSystem(), name)), NOFOLLOW_LINKS);
      }
    } else {
      throw CommandFailure.usage(from + " is a folder: -r copies it with all that is in it");
    }
  }

  /** Finds what is in the way before any byte moves. */
  private void add(Step step) throws IOException {
    if (steps.put(step.to(), step) != null) {
      throw CommandFailure.usage(
          "copy the sources to different folders: two sources would become " + step.to());
    }
    Optional<BasicFileAttributes> there = FileTrees.find(step.to(), NOFOLLOW_LINKS);
    boolean folder = step.kind() == FileKind.DIRECTORY;
    if (there.filter(old -> old.isOther() || old.isDirectory() != folder).isPresent()) {
      throw CommandFailure.failed(
          step.to() + " exists, and is no " + (folder ? "folder" : "plain file"));
    } else if (there.isPresent() && !folder && !options.replace()) {
      throw FileTrees.exists(step.to());
    }
  }

  /** Each folder comes before its contents. */
  public List<Step> steps() {
    return List.copyOf(steps.values());
  }

  /**
   * Returns the sockets in the folders. As with tar, they are left out: a program makes its own.
   */
  public List<Path> sockets() {
    return List.copyOf(sockets);
  }

  /** Carries out the plan. */
  public void run(Progress progress) throws IOException {
    run(List.of(), new Parallel(1), progress);
  }

  /** Adds steps that another copy has planned, and writes the drafts of each batch in parallel. */
  public void run(List<Step> more, Parallel parallel, Progress progress) throws IOException {
    for (Step step : more) {
      add(step);
    }
    try (Closeable unpublished = this::discard) {
      List<Step> batch = new ArrayList<>();
      long bytes = 0;
      for (Step step : steps.values()) {
        if (step.kind() == FileKind.DIRECTORY) {
          makeFolder(step);
        } else {
          FileTrees.makeFolder(step.to().toAbsolutePath().getParent());
          batch.add(step);
          bytes += step.bytes();
        }
        if (batch.size() == BATCH_FILES || bytes >= BATCH_BYTES) {
          copy(batch, parallel, progress);
          batch.clear();
          bytes = 0;
        }
      }
      copy(batch, parallel, progress);
    }
  }

  private void copy(List<Step> batch, Parallel parallel, Progress progress) throws IOException {
    batch.forEach(step -> step.from().ifPresent(Copy::readAhead));
    publish(parallel.map(batch, Step::bytes, file -> attempt(file, () -> draft(file, progress))));
  }

  /** A failure comes again when the file is read. */
  private static void readAhead(Path file) {
    if (file.getFileSystem() instanceof FrangipaniFileSystem files) {
      var unused = new SpecialCalls(files.client()).readAhead(file.toString());
    }
  }

  /** A private folder stays private. Its owner gets all rights, which the copy needs to fill it. */
  private static void makeFolder(Step step) throws IOException {
    if (!FileTrees.isFolder(step.to())) {
      Set<PosixFilePermission> mode = EnumSet.copyOf(PosixFilePermissions.fromString("rwx------"));
      mode.addAll(Files.getPosixFilePermissions(step.from().orElseThrow()));
      FileTrees.makeFolder(step.to().toAbsolutePath().getParent());
      Files.createDirectories(step.to(), PosixFilePermissions.asFileAttribute(mode));
    }
  }

  private void draft(Step step, Progress progress) throws IOException {
    if (step.kind() == FileKind.SYMLINK) {
      String target = LocalNames.text(Files.readSymbolicLink(step.from().orElseThrow()));
      drafts.begin(
          step.to(),
          draft -> Files.createSymbolicLink(draft, LocalNames.path(draft.getFileSystem(), target)));
    } else {
      try (InputStream in =
          step.from().isPresent() ? Files.newInputStream(step.from().get()) : System.in) {
        write(in, step, progress);
      }
    }
  }

  /** All syncs come first: a rename between two of them could make the second write again. */
  private void publish(List<Step> batch) {
    for (Step step : List.copyOf(unsynced.keySet())) {
      attempt(
          step,
          () -> {
            try (FileChannel out = unsynced.remove(step)) {
              out.force(true);
            }
          });
    }
    for (Step step : batch) {
      attempt(step, () -> drafts.publish(step.to(), options.replace()));
    }
  }

  private void discard() throws IOException {
    try (Closeable unpublished = drafts::discard) {
      for (FileChannel out : unsynced.values()) {
        out.close();
      }
    }
  }

  private static Step attempt(Step step, IORunnable action) {
    try {
      action.run();
      return step;
    } catch (IOException e) {
      throw CommandFailure.failed(
          "cannot copy %s to %s: %s"
              .formatted(
                  step.from().map(Path::toString).orElse("standard input"),
                  step.to(),
                  FileErrors.reason(e)),
          e);
    }
  }

  private void write(InputStream in, Step step, Progress progress) throws IOException {
    boolean replaces =
        FileTrees.find(step.to(), NOFOLLOW_LINKS)
            .filter(BasicFileAttributes::isRegularFile)
            .isPresent();
    FileAttribute<?> mode = modeOf(replaces ? Optional.of(step.to()) : step.from());
    FileChannel out =
        drafts.begin(
            step.to(),
            draft ->
                FileChannel.open(
                    draft, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), mode));
    unsynced.put(step, out);
    transfer(in, out, step.bytes(), progress);
    if (replaces) {
      drafts.takeModeOf(step.to());
    } else if (step.to().getFileSystem().equals(FileSystems.getDefault())) {
      unsynced.remove(step).close(); // as with cp: the kernel keeps the bytes of a killed command
    }
  }

  private static FileAttribute<?> modeOf(Optional<Path> model) throws IOException {
    return PosixFilePermissions.asFileAttribute(
        model.isPresent()
            ? Files.getPosixFilePermissions(model.get())
            : PosixFilePermissions.fromString("rw-r--r--"));
  }

  private void transfer(InputStream in, FileChannel out, long expected, Progress progress)
      throws IOException {
    // A pipe says that it has no bytes.
    byte[] buffer = new byte[expected == 0 ? ZEROS.length : (int) Math.min(expected, ZEROS.length)];
    long size = 0;
    for (int read; (read = in.readNBytes(buffer, 0, buffer.length)) > 0; size += read) {
      if (!options.sparse() || !Arrays.equals(buffer, 0, read, ZEROS, 0, read)) {
        ByteBuffer bytes = ByteBuffer.wrap(buffer, 0, read);
        while (bytes.hasRemaining()) {
          out.write(bytes, size + bytes.position());
        }
      }
      progress.add(read);
    }
    if (out.size() < size) { // it ends in a hole
      out.write(ByteBuffer.allocate(1), size - 1);
    }
  }
}
