package dev.troupe.gfs.s3.operations;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.Requester;
import dev.troupe.gfs.objects.ObjectStore;
import dev.troupe.gfs.objects.StoredObject;
import dev.troupe.gfs.s3.body.Documents;
import dev.troupe.gfs.s3.wire.ByteRange;
import dev.troupe.gfs.s3.wire.ObjectName;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Failure;
import dev.troupe.gfs.transfer.Transfers;
import dev.troupe.gfs.transfer.Transfers.Transfer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The port's access to GFS, and the memory that its requests share. */
public record Storage(
    ActorSystem<?> system, Supplier<Gfs> client, Transfers transfers, Documents documents) {
  private static final int PAGE = 1000;

  public Gfs gfs() {
    return client.get();
  }

  /** The same, held to the modes that hold for this user. */
  public Storage onBehalfOf(Requester user) {
    return new Storage(system, () -> gfs().onBehalfOf(user), transfers, documents);
  }

  public ObjectStore objects() {
    return gfs().objects();
  }

  /** The folders in a folder, behind a name. A missing folder has none. */
  public Source<FileStatus, ?> folders(String path, String after) {
    return Source.unfoldAsync(after, last -> page(path, last))
        .mapConcat(page -> page)
        .filter(file -> file.kind() == FileKind.FOLDER);
  }

  private CompletionStage<Optional<Pair<String, List<FileStatus>>>> page(
      String path, String after) {
    return gfs()
        .list(path, after, PAGE)
        .exceptionally(S3Failure.recover(List::of, S3Error.NO_SUCH_KEY))
        .thenApply(
            files ->
                files.isEmpty() || files.get(0).path().equals(path)
                    ? Optional.empty()
                    : Optional.of(Pair.create(nameOf(files.get(files.size() - 1)), files)));
  }

  public static String nameOf(FileStatus file) {
    return file.path().substring(file.path().lastIndexOf('/') + 1);
  }

  /** Finds an object whose bytes can be read. */
  CompletionStage<StoredObject> readable(ObjectName name) {
    return objects()
        .head(name.inGfs())
        .thenApply(
            object -> {
              if (object.file().kind() == FileKind.RECORDS) {
                throw S3Error.INVALID_OBJECT_STATE.because("S3 cannot read a file of records");
              }
              return object;
            });
  }

  /** Goes on reading this version if the object is replaced or deleted. */
  Source<ByteString, ?> read(StoredObject object, ByteRange range, Transfer transfer) {
    return transfer
        .read(gfs(), object.file(), range.begin(), range.end())
        .via(objects().keeping(object));
  }

  /** Pekko's own stages start a thread for each further step, on two processors or fewer. */
  public <T, R> CompletionStage<R> run(Source<T, ?> source, Sink<T, CompletionStage<R>> sink) {
    return completedFuture(source).thenCompose(all -> all.runWith(sink, system));
  }
}
