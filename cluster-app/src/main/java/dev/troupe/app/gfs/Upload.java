package dev.troupe.app.gfs;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.LocalNames;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.WriteOptions;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.FileIO;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.StreamConverters;
import org.apache.pekko.util.ByteString;

/** Brings files of this machine into GFS. */
public final class Upload {

  /** In place of a file: standard input, or output. */
  public static final String STANDARD = "-";

  private static final int NODES_LOST = 2;

  /** So much is read from a disk at once. */
  private static final int CHUNK = 256 << 10;

  /**
   * One file to copy, or a folder to make.
   *
   * @param from empty for standard input
   */
  public record Step(Optional<Path> from, String to, boolean folder) {}

  private final GfsConnection connection;
  private final GfsGlob paths;

  /** Uploads into this file system. */
  public Upload(GfsConnection connection) {
    this.connection = connection;
    this.paths = new GfsGlob(connection.gfs());
  }

  /**
   * What there is to do.
   *
   * @param sources files, folders or {@link #STANDARD}
   * @param target a folder that is there, or that ends with {@code /}, gets them by their names;
   *     else it is the new name of the only source
   * @param targetIsCopy the target is the new name even if it is a folder
   */
  public List<Step> plan(
      List<String> sources, String target, boolean recursive, boolean targetIsCopy)
      throws IOException {
    Optional<FileStatus> there = paths.stat(target);
    boolean intoFolder =
        !targetIsCopy
            && (sources.size() > 1
                || target.endsWith("/")
                || there.filter(file -> file.kind() == FileKind.FOLDER).isPresent());
    if (intoFolder && there.filter(file -> file.kind() != FileKind.FOLDER).isPresent()) {
      throw CommandFailure.usage(target + " is a file in GFS, not a folder for several files");
    }
    List<Step> steps = new ArrayList<>();
    for (String source : sources) {
      if (source.equals(STANDARD)) {
        if (intoFolder) {
          throw CommandFailure.usage(
              "standard input needs the path of a file in GFS; " + target + " is a folder");
        }
        steps.add(new Step(Optional.empty(), target, false));
        continue;
      }
      Path file = Path.of(source);
      String to =
          intoFolder ? join(target, file.toAbsolutePath().normalize().getFileName()) : target;
      if (!Files.isDirectory(file)) {
        steps.add(new Step(Optional.of(file), to, false));
      } else if (recursive) {
        walk(file, to, steps);
      } else {
        throw CommandFailure.usage(source + " is a folder: -r copies it with all that is in it");
      }
    }
    return steps;
  }

  private static void walk(Path folder, String to, List<Step> steps) throws IOException {
    try (Stream<Path> inside = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : (Iterable<Path>) inside.sorted()::iterator) {
        Path relative = folder.relativize(LocalNames.checked(file));
        String path = relative.toString().isEmpty() ? to : join(to, relative);
        steps.add(new Step(Optional.of(file), path, Files.isDirectory(file)));
      }
    }
  }

  private static String join(String folder, Path name) {
    return folder + (folder.endsWith("/") ? "" : "/") + name;
  }

  /** Bytes of all files; 0 if they come from standard input. */
  public static long size(List<Step> steps) throws IOException {
    long size = 0;
    for (Step step : steps) {
      if (step.from().isPresent() && !step.folder()) {
        size += Files.size(step.from().get());
      }
    }
    return size;
  }

  /** Does one step; the file is there when it has completed. */
  public CompletionStage<FileStatus> run(Step step, WriteOptions options, Progress progress) {
    if (step.folder()) {
      return connection
          .gfs()
          .mkdirs(step.to())
          .thenCompose(done -> connection.gfs().stat(step.to()));
    }
    return write(
        step,
        options,
        progress,
        step.from().filter(Files::isRegularFile).isPresent() ? NODES_LOST : 0);
  }

  /** With a login the bytes pass through one node, so a file begins again if that one fails. */
  private CompletionStage<FileStatus> write(
      Step step, WriteOptions options, Progress progress, int repeats) {
    AtomicLong sent = new AtomicLong();
    return source(step.from())
        .map(
            bytes -> {
              sent.addAndGet(bytes.size());
              progress.add(bytes.size());
              return bytes;
            })
        .runWith(connection.gfs().write(step.to(), options), connection.system())
        .exceptionallyCompose(
            failure -> {
              if (repeats == 0
                  || !(connection.gfs() instanceof RemoteGfs)
                  || !RemoteUpload.isLost(failure)) {
                return CompletableFuture.failedStage(failure);
              }
              progress.add(-sent.get());
              return write(step, options, progress, repeats - 1);
            });
  }

  /** The bytes of a file, or of standard input. */
  static Source<ByteString, ?> source(Optional<Path> file) {
    return file.<Source<ByteString, ?>>map(path -> FileIO.fromPath(path, CHUNK))
        .orElseGet(() -> StreamConverters.fromInputStream(() -> System.in, CHUNK));
  }
}
