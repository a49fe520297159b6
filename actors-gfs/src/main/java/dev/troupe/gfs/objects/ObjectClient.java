package dev.troupe.gfs.objects;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.protocol.ObjectMessage;
import dev.troupe.gfs.protocol.ObjectMessage.ObjectFound;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The {@link ObjectStore} of one client: writes a draft, and has the master judge and publish it.
 */
public final class ObjectClient implements ObjectStore {
  /** The calls of GFS' client that {@code Gfs} does not show. */
  public interface Calls {
    /** Asks until the master answers; a refusal fails with a {@link GfsException}. */
    CompletionStage<Answer> ask(String path, BiFunction<Address, Long, MasterRequest> request);

    /** Writes a draft, and leaves it to the caller to publish or drop it. */
    Sink<ByteString, CompletionStage<FileStatus>> draft(String path, long chunkSize);

    /** Writes a draft of one piece. */
    CompletionStage<FileStatus> draft(String path, byte[] piece);
  }

  /** Reads a part of a plain file. */
  public interface Reader {
    Source<ByteString, NotUsed> read(FileStatus file, long offset, long length);
  }

  private record Target(
      ObjectKey key,
      Condition condition,
      Supplier<ObjectMetadata> metadata,
      List<FileStatus> sources,
      String upload) {
    Target(ObjectKey key, Condition condition, Supplier<ObjectMetadata> metadata) {
      this(key, condition, metadata, List.of(), "");
    }
  }

  private final ActorSystem<?> system;
  private final Reader reader;
  private final Calls calls;
  private final Duration renewal;

  /**
   * @param renewal how often the master hears that an object is still being read
   */
  public ObjectClient(ActorSystem<?> system, Reader reader, Calls calls, Duration renewal) {
    this.system = system;
    this.reader = reader;
    this.calls = calls;
    this.renewal = renewal;
  }

  @Override
  public CompletionStage<StoredObject> createBucket(String bucket, ObjectMetadata metadata) {
    return put(new ObjectKey(bucket, ""), Condition.NONE, ByteString.emptyByteString(), metadata);
  }

  @Override
  public CompletionStage<Done> deleteBucket(String bucket) {
    return delete(new ObjectKey(bucket, ""), Condition.NONE);
  }

  @Override
  public CompletionStage<StoredObject> head(ObjectKey key) {
    return ask(key.path(), (self, id) -> new ObjectMessage.FindObject(self, id, key))
        .thenApply(answer -> stored(key.key(), (ObjectFound) answer));
  }

  private static StoredObject stored(String key, ObjectFound found) {
    return new StoredObject(key, found.file(), ObjectMetadata.unpack(found.metadata()));
  }

  @Override
  public Source<ByteString, NotUsed> read(StoredObject object, long offset, long length) {
    FileStatus file = object.file();
    if (file.kind() == FileKind.FOLDER) {
      return Source.empty();
    }
    return reader.read(file, offset, length).via(keeping(object));
  }

  @Override
  public Flow<ByteString, ByteString, NotUsed> keeping(StoredObject object) {
    FileStatus file = object.file();
    Runnable keep =
        () -> ask(file.path(), (self, id) -> new ObjectMessage.KeepFile(self, id, file.fileId()));
    return Flow.of(ByteString.class)
        .watchTermination(
            (none, end) -> {
              Cancellable timer =
                  system
                      .scheduler()
                      .scheduleWithFixedDelay(renewal, renewal, keep, system.executionContext());
              end.whenCompleteAsync((done, failure) -> timer.cancel(), system.executionContext());
              return none;
            });
  }

  @Override
  public Sink<ByteString, CompletionStage<StoredObject>> put(
      ObjectKey key, Condition condition, long chunkSize, Supplier<ObjectMetadata> metadata) {
    Target target = new Target(key, condition, metadata);
    return calls
        .draft(key.path(), chunkSize)
        .mapMaterializedValue(draft -> publishOrDrop(target, draft));
  }

  @Override
  public CompletionStage<StoredObject> put(
      ObjectKey key, Condition condition, ByteString bytes, ObjectMetadata metadata) {
    if (bytes.size() > GfsLimits.PIECE) {
      return Source.single(bytes).runWith(put(key, condition, 0, () -> metadata), system);
    }
    Target target = new Target(key, condition, () -> metadata);
    return bytes.isEmpty()
        ? publish(target, 0, 0, null)
        : publishOrDrop(target, calls.draft(key.path(), bytes.toArrayUnsafe()));
  }

  @Override
  public CompletionStage<StoredObject> copy(
      StoredObject source, ObjectKey to, Condition condition, ObjectMetadata metadata) {
    return source.file().kind() == FileKind.FOLDER
        ? put(to, condition, ByteString.emptyByteString(), metadata)
        : join(List.of(source), "", to, condition, metadata);
  }

  @Override
  public CompletionStage<StoredObject> join(
      List<StoredObject> parts,
      String upload,
      ObjectKey to,
      Condition condition,
      ObjectMetadata metadata) {
    List<FileStatus> files = parts.stream().map(StoredObject::file).toList();
    Target target = new Target(to, condition, () -> metadata, files, upload);
    if (files.isEmpty() || JoinRules.chunkSize(files).isPresent()) {
      return publish(target, 0, files.stream().mapToLong(FileStatus::length).sum(), null);
    }
    // The quotas count the parts already, so the draft names them as what it replaces.
    String replaced = upload.isEmpty() ? to.path() : upload;
    return publishOrDrop(
        target,
        Source.from(files)
            .flatMapConcat(file -> reader.read(file, 0, file.length()))
            .mapError(
                GfsException.class,
                why -> why.why() == Refusal.NOT_FOUND ? ObjectRules.sourceChanged() : why)
            .runWith(calls.draft(replaced, 0), system));
  }

  private CompletionStage<StoredObject> publishOrDrop(
      Target target, CompletionStage<FileStatus> written) {
    return written
        .thenCompose(draft -> publish(target, draft))
        .whenComplete(
            (object, failure) -> {
              if (failure != null || target.key.isFolder()) {
                written.thenAccept(this::drop);
              }
            });
  }

  /** A client of S3 repeats a put that has failed, but not one whose key is said to be missing. */
  private CompletionStage<StoredObject> publish(Target target, FileStatus draft) {
    return publish(target, draft.fileId(), draft.length(), PackRange.ofDraft(draft).orElse(null))
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedStage(
                    failure.getCause() instanceof GfsException gone
                            && gone.why() == Refusal.NOT_FOUND
                        ? new GfsException(
                            Refusal.FAILED, target.key.path(), "its bytes were given up meanwhile")
                        : failure));
  }

  /** Does nothing if the draft was published after all. */
  private void drop(FileStatus draft) {
    calls.ask(draft.path(), (self, id) -> new GfsMessage.DropDraft(self, id, draft.fileId()));
  }

  private CompletionStage<StoredObject> publish(
      Target target, long draftId, long length, PackRange range) {
    ObjectMetadata metadata = target.metadata.get();
    byte[] packed = metadata.pack();
    List<FileVersion> sources = target.sources.stream().map(FileVersion::of).toList();
    return ask(
            target.key.path(),
            (self, id) ->
                new ObjectMessage.PutObject(
                    self,
                    id,
                    target.key,
                    target.condition,
                    packed,
                    draftId,
                    length,
                    sources,
                    target.upload,
                    range))
        .thenApply(
            answer ->
                new StoredObject(target.key.key(), ((GfsMessage.Status) answer).file(), metadata));
  }

  @Override
  public CompletionStage<Done> delete(ObjectKey key, Condition condition) {
    return ask(key.path(), (self, id) -> new ObjectMessage.DeleteObject(self, id, key, condition))
        .thenApply(answer -> Done.getInstance());
  }

  @Override
  public CompletionStage<ObjectPage> list(ListQuery query) {
    return ask(query.bucket(), (self, id) -> new ObjectMessage.ListObjects(self, id, query))
        .thenApply(answer -> page(query.bucket(), (ObjectMessage.ObjectsListed) answer))
        .thenCompose(
            page ->
                page.next().isPresent() && page.size() < query.most()
                    ? list(query.next(page.next().get(), page.size())).thenApply(page::followedBy)
                    : CompletableFuture.completedFuture(page));
  }

  private static ObjectPage page(String bucket, ObjectMessage.ObjectsListed listed) {
    List<StoredObject> objects = new ArrayList<>(listed.objects().size());
    for (ObjectFound found : listed.objects()) {
      String key = found.file().path().substring(bucket.length() + 1);
      objects.add(stored(found.file().kind() == FileKind.FOLDER ? key + "/" : key, found));
    }
    return new ObjectPage(objects, listed.prefixes(), Optional.ofNullable(listed.next()));
  }

  @Override
  public CompletionStage<Optional<String>> exportMetadata(String path) {
    return stat(path)
        .thenApply(
            found -> found.map(ObjectFound::metadata).map(Base64.getEncoder()::encodeToString));
  }

  @Override
  public CompletionStage<Done> importMetadata(String path, Optional<String> exported) {
    byte[] metadata = exported.map(Base64.getDecoder()::decode).orElse(null);
    return ask(path, (self, id) -> new ObjectMessage.SetMetadata(self, id, path, metadata))
        .thenApply(answer -> Done.getInstance());
  }

  /** Empty if the master knows no objects. */
  private CompletionStage<Optional<ObjectFound>> stat(String path) {
    return calls
        .ask(path, (self, id) -> new GfsMessage.Stat(self, id, path, false, true, false))
        .thenApply(
            answer -> answer instanceof ObjectFound found ? Optional.of(found) : Optional.empty());
  }

  private CompletionStage<Answer> ask(
      String path, BiFunction<Address, Long, MasterRequest> request) {
    return calls
        .ask(path, request)
        .thenApply(
            answer -> {
              if (answer instanceof ObjectMessage.Declined declined) {
                throw declined.problem().because(declined.text());
              }
              return answer;
            });
  }
}
