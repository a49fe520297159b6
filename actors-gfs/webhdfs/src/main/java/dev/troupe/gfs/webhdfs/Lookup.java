package dev.troupe.gfs.webhdfs;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.rights.ModeRules;
import dev.troupe.gfs.webhdfs.RemoteException.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What is at a path and above it, and what a user may do there. The checks throw the protocol's
 * errors. They are not atomic with what follows, but the master checks names and modes again.
 *
 * @param path as GFS has it
 * @param above what exists of the way to it, from the root on; left out if nothing needs it
 * @param modes those of the caller
 */
record Lookup(String path, Optional<FileStatus> found, List<FileStatus> above, ModeRules modes) {

  /** Folders of the way that are asked for at once. */
  private static final int AT_ONCE = 8;

  /** Fails if the user may not pass one of the folders above. */
  static CompletionStage<Lookup> of(Gfs gfs, String path, ModeRules modes, boolean needsWay) {
    return find(gfs, path)
        .thenCompose(
            found ->
                (found.isPresent() && !modes.by().checked() && !needsWay
                        ? completedFuture(List.<FileStatus>of())
                        : walk(gfs, path, new ArrayList<>()))
                    .thenApply(above -> new Lookup(path, found, above, modes).passed()));
  }

  private static CompletableFuture<Optional<FileStatus>> find(Gfs gfs, String path) {
    return gfs.stat(path)
        .thenApply(Optional::of)
        .exceptionally(
            RemoteException.onRefusal(Optional.empty(), Refusal.NOT_FOUND, Refusal.NOT_A_FOLDER))
        .toCompletableFuture();
  }

  private static CompletionStage<List<FileStatus>> walk(
      Gfs gfs, String path, List<FileStatus> known) {
    List<CompletableFuture<Optional<FileStatus>>> next =
        way(path, known.size()).limit(AT_ONCE).map(folder -> find(gfs, folder)).toList();
    return CompletableFuture.allOf(next.toArray(CompletableFuture<?>[]::new))
        .thenCompose(
            all -> {
              int before = known.size();
              next.stream()
                  .map(CompletableFuture::join)
                  .takeWhile(Optional::isPresent)
                  .forEach(found -> known.add(found.orElseThrow()));
              return known.size() - before < AT_ONCE
                  ? completedFuture(known)
                  : walk(gfs, path, known);
            });
  }

  /** The folders above a path, from the root on. */
  private static Stream<String> way(String path, int skipped) {
    return IntStream.range(0, path.length() - 1)
        .filter(at -> path.charAt(at) == '/')
        .skip(skipped)
        .mapToObj(slash -> path.substring(0, Math.max(1, slash)));
  }

  private Lookup passed() {
    modes.requirePassing(above);
    return this;
  }

  static boolean isFolder(FileStatus status) {
    return status.kind() == FileKind.FOLDER;
  }

  static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  static String child(String folder, String name) {
    return (folder.equals("/") ? "" : folder) + "/" + name;
  }

  boolean hasFolder() {
    return found.filter(Lookup::isFolder).isPresent();
  }

  /** Of a path at which nothing is. */
  boolean hasParent() {
    return above.size() == path.chars().filter(c -> c == '/').count();
  }

  /** What is there, if the user has these rights to it. */
  FileStatus existing(int rights) {
    FileStatus file =
        found.orElseThrow(() -> Kind.NOT_FOUND.because("File does not exist: " + path));
    modes.require(file, rights);
    if ((rights & ModeRules.WRITE) != 0) {
      modes.requireWrite(Stream.concat(above.stream(), Stream.of(file)).toList());
    }
    return file;
  }

  /** The same, and no folder. */
  FileStatus file(int rights) {
    if (hasFolder()) {
      throw Kind.NOT_FOUND.because("Path is not a file: " + path);
    }
    return existing(rights);
  }

  FileStatus plainFile(int rights) {
    FileStatus file = file(rights);
    if (file.kind() != FileKind.PLAIN) {
      throw Kind.FAILED.because(path + " is a file of records; read it with troupe gfs cat");
    }
    return file;
  }

  FileStatus owned() {
    FileStatus file = existing(0);
    modes.requireOwner(above, file);
    return file;
  }

  /** Checks that the user may add or remove this name. */
  void mayChangeName() {
    if (above.isEmpty()) {
      return;
    }
    FileStatus nearest = above.get(above.size() - 1);
    if (!isFolder(nearest)) {
      throw Kind.PARENT_IS_A_FILE.because(nearest.path() + " is a file");
    }
    modes.requireNaming(above, found);
  }
}
