package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.FileWalk;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.logged.LogSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOSupplier;

/** The names on the local disk. It follows links, and answers in the calling thread. */
final class LocalTree implements FileTree, LogSource {

  /** A local file is one chunk. */
  private static final long CHUNK_BYTES = Long.MAX_VALUE / 2;

  static <T> CompletionStage<T> done(IOSupplier<T> call) {
    try {
      return CompletableFuture.completedFuture(call.get());
    } catch (IOException | InvalidJobException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public CompletionStage<Optional<Entry>> stat(String path) {
    return done(() -> entry(Path.of(path)));
  }

  @Override
  public CompletionStage<List<Entry>> list(String path) {
    return done(() -> entries(Path.of(path)));
  }

  @Override
  public CompletionStage<InputListing> listing(List<String> paths) {
    return FileWalk.inputs(this, paths);
  }

  @Override
  public CompletionStage<Boolean> exists(String path) {
    return done(() -> Files.exists(Path.of(NativeText.fileName(path))));
  }

  @Override
  public CompletionStage<byte[]> read(Entry file) {
    return done(() -> Files.readAllBytes(Path.of(file.path())));
  }

  @Override
  public CompletionStage<byte[]> read(Split range) {
    return done(() -> LocalFiles.read(range.path(), range.start(), range.length()));
  }

  @Override
  public String absolute(String folder) {
    try {
      return Path.of(folder).toRealPath().toString();
    } catch (IOException gone) {
      return Path.of(folder).toAbsolutePath().normalize().toString();
    }
  }

  private static Optional<Entry> entry(Path path) throws IOException {
    if (Files.isRegularFile(path)) {
      return Optional.of(new Entry(path.toString(), Kind.PLAIN, Files.size(path), CHUNK_BYTES));
    }
    if (leadsNowhere(path)) {
      // Named as a file, so that it is an error only where the job would read it.
      return Optional.of(new Entry(path.toString(), Kind.PLAIN, 0, CHUNK_BYTES));
    }
    return Files.isDirectory(path)
        ? Optional.of(new Entry(path.toString(), Kind.FOLDER, 0, 0))
        : Optional.empty();
  }

  private static List<Entry> entries(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      return List.of(
          entry(path)
              .orElseThrow(() -> new InvalidJobException("there is no file or folder " + path)));
    }
    List<Entry> entries = new ArrayList<>();
    try (Stream<Path> inside = Files.list(path)) {
      for (Path one : inside.toList()) {
        if (!one.getFileName().toString().matches("(?s)\\..*|_[^=]*")) {
          NativeText.checked(one); // jobs skip the others
        }
        if (!leadsBack(one)) {
          entry(one).ifPresent(entries::add);
        }
      }
    }
    return entries;
  }

  static boolean leadsNowhere(Path path) {
    return Files.isSymbolicLink(path) && !Files.exists(path);
  }

  /** A link to a folder above it would have that folder's files read without end. */
  private static boolean leadsBack(Path path) throws IOException {
    if (Files.isSymbolicLink(path) && Files.isDirectory(path)) {
      for (Path above = path.toAbsolutePath().getParent();
          above != null;
          above = above.getParent()) {
        if (Files.isSameFile(above, path)) {
          return true;
        }
      }
    }
    return false;
  }
}
