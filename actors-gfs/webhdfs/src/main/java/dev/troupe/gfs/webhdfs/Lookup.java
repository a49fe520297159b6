package dev.troupe.gfs.webhdfs;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.Refusal;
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
 * errors. They are not atomic with what follows, but the master checks names again.
 *
 * @param path as GFS has it
 * @param above what exists of the way to it, from the root on; left out if nothing needs it
 * @param user empty if no permission is checked
 */
record Lookup(
    String path, Optional<FileStatus> found, List<FileStatus> above, Optional<String> user) {

  static final int READ = 4;
  static final int WRITE = 2;
  static final int EXECUTE = 1;

  private static final int STICKY = 1 << 9;
  private static final int OPEN_FOLDER = Integer.parseInt("777", 8);
  private static final int OPEN_FILE = Integer.parseInt("666", 8);

  /** Folders of the way that are asked for at once. */
  private static final int AT_ONCE = 8;

  /** Fails if the user may not pass one of the folders above. */
  static CompletionStage<Lookup> of(Gfs gfs, String path, Optional<String> user) {
    return find(gfs, path)
        .thenCompose(
            found ->
                (found.isPresent() && user.isEmpty()
                        ? completedFuture(List.<FileStatus>of())
                        : walk(gfs, path, new ArrayList<>()))
                    .thenApply(above -> new Lookup(path, found, above, user).passed()));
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
    above.stream().filter(Lookup::isFolder).forEach(folder -> demand(folder, EXECUTE));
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

  /** What has no permission, because it was not made through this port, is open to all. */
  static int permission(FileStatus file) {
    int set = file.attributes().permission();
    return set >= 0 ? set : isFolder(file) ? OPEN_FOLDER : OPEN_FILE;
  }

  boolean hasFolder() {
    return found.filter(Lookup::isFolder).isPresent();
  }

  /** Of a path at which nothing is. */
  boolean hasParent() {
    return above.size() == path.chars().filter(c -> c == '/').count();
  }

  /** The folders on the way that do not exist, from the top down. */
  List<String> missingAbove() {
    return found.isPresent() ? List.of() : way(path, above.size()).toList();
  }

  /** What is there, if the user has these rights to it. */
  FileStatus existing(int rights) {
    FileStatus file =
        found.orElseThrow(() -> Kind.NOT_FOUND.because("File does not exist: " + path));
    demand(file, rights);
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
    if (!owns(file)) {
      throw denied("is not the owner of", file);
    }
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
    demand(nearest, WRITE);
    if (found.isPresent() && (permission(nearest) & STICKY) != 0 && !owns(nearest)) {
      owned();
    }
  }

  private boolean owns(FileStatus file) {
    String owner = file.attributes().owner();
    return owner.isEmpty() || user.stream().allMatch(owner::equals);
  }

  /** Nobody tells the port who is in a group, so all but the owner get the group's rights too. */
  private void demand(FileStatus file, int rights) {
    int bits = permission(file);
    int granted = owns(file) ? bits >> 6 : (bits >> 3) | bits;
    if (user.isPresent() && (granted & rights) != rights) {
      String lacking =
          (rights & ~granted & WRITE) != 0
              ? "write"
              : (rights & ~granted & READ) != 0 ? "read" : "enter";
      throw denied("may not " + lacking, file);
    }
  }

  private RemoteException denied(String what, FileStatus file) {
    return Kind.DENIED.because(
        "Permission denied: %s %s %s (owner %s, permission %o)"
            .formatted(
                user.orElse(""), what, file.path(), file.attributes().owner(), permission(file)));
  }
}
