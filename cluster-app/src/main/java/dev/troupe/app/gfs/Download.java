package dev.troupe.app.gfs;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.DraftNames;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.pf.PFBuilder;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.Graph;
import org.apache.pekko.stream.SourceShape;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Brings files of GFS to this machine. */
public final class Download {

  /** One file to copy, or a folder to make. */
  public record Step(FileStatus from, Path to) {

    private boolean isFolder() {
      return from.kind() == FileKind.FOLDER;
    }
  }

  /** Longer than a client takes to give up one silent replica and read the next. */
  private static final Duration SILENCE = Duration.ofSeconds(7);

  private final GfsConnection connection;

  /** Downloads from this file system. */
  public Download(GfsConnection connection) {
    this.connection = connection;
  }

  /**
   * What there is to do.
   *
   * @param target a folder that is there, or that ends with {@code /}, gets them by their names;
   *     else it is the new name of the only source
   */
  public List<Step> plan(
      List<String> sources, String target, boolean recursive, boolean targetIsCopy) {
    Path to = Path.of(target);
    boolean intoFolder =
        !targetIsCopy && (sources.size() > 1 || target.endsWith("/") || Files.isDirectory(to));
    if (intoFolder && Files.exists(to) && !Files.isDirectory(to)) {
      throw CommandFailure.usage(target + " is a file, not a folder for several files");
    }
    List<Step> steps = new ArrayList<>();
    for (String source : sources) {
      FileStatus file = GfsConnection.await(connection.gfs().stat(source));
      if (file.kind() == FileKind.FOLDER && !recursive) {
        throw CommandFailure.usage(source + " is a folder: -r copies it with all that is in it");
      }
      walk(file, intoFolder ? to.resolve(GfsGlob.name(file)) : to, steps);
    }
    return steps;
  }

  private void walk(FileStatus file, Path to, List<Step> steps) {
    steps.add(new Step(file, to));
    if (file.kind() == FileKind.FOLDER) {
      for (FileStatus child : GfsConnection.await(connection.gfs().list(file.path()))) {
        walk(child, to.resolve(GfsGlob.name(child)), steps);
      }
    }
  }

  /** Does one step: the file is there whole, or not at all. */
  public void run(Step step, boolean overwrite, Progress progress) throws IOException {
    if (step.isFolder()) {
      Files.createDirectories(step.to());
      return;
    }
    if (Files.exists(step.to()) && !overwrite) {
      throw CommandFailure.failed(step.to() + " is there already: -f overwrites it");
    }
    Path folder = step.to().toAbsolutePath().getParent();
    Files.createDirectories(folder);
    Path part = DraftNames.newDraft(step.to());
    part.toFile().deleteOnExit();
    try (OutputStream out = Files.newOutputStream(part, StandardOpenOption.CREATE_NEW)) {
      copy(step.from(), out, progress);
    } catch (UncheckedIOException e) {
      Files.deleteIfExists(part);
      String reason = e.getCause().getMessage();
      throw CommandFailure.failed("cannot write " + step.to() + ": " + reason, e);
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(part);
      throw e;
    }
    Files.move(part, step.to(), StandardCopyOption.REPLACE_EXISTING);
  }

  /** Writes the bytes of a file, or the records of a file of records, one behind the other. */
  public void copy(FileStatus file, OutputStream to, Progress progress) {
    Optional<ByteString> whole = connection.readThroughNode(file);
    if (whole.isEmpty()) {
      stream(file, to, progress);
      return;
    }
    try {
      to.write(whole.get().toArrayUnsafe());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    progress.add(whole.get().size());
  }

  /** A file that has lost its path since it was listed is still read, so an old table is whole. */
  private Source<ByteString, NotUsed> bytesOf(FileStatus file) {
    AtomicBoolean begun = new AtomicBoolean();
    return connection
        .gfs()
        .read(file.path())
        .map(
            bytes -> {
              begun.set(true);
              return bytes;
            })
        .recoverWithRetries(
            1,
            new PFBuilder<Throwable, Graph<SourceShape<ByteString>, NotUsed>>()
                .match(
                    GfsException.class,
                    gone -> gone.why() == Refusal.NOT_FOUND && !begun.get(),
                    gone -> connection.gfs().read(file, 0, file.length()))
                .build());
  }

  private void stream(FileStatus file, OutputStream to, Progress progress) {
    Source<ByteString, ?> bytes =
        file.kind() == FileKind.RECORDS ? connection.gfs().records(file.path()) : bytesOf(file);
    GfsConnection.await(
        bytes
            .map(Optional::of)
            .keepAlive(SILENCE, Optional::empty)
            .runWith(
                Sink.<Optional<ByteString>>foreach(
                        piece -> {
                          if (piece.isEmpty()) {
                            progress.note(
                                file.path() + ": waiting for a node that does not answer");
                            return;
                          }
                          to.write(piece.get().toArrayUnsafe());
                          progress.add(piece.get().size());
                        })
                    .withAttributes(
                        ActorAttributes.dispatcher(ActorAttributes.IODispatcher().dispatcher())),
                connection.system()));
  }
}
