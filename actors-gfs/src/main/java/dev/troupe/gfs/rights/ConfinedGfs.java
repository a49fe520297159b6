package dev.troupe.gfs.rights;

import dev.troupe.gfs.Balancing;
import dev.troupe.gfs.CheckedFiles;
import dev.troupe.gfs.ChunkServerUsage;
import dev.troupe.gfs.ContentSummary;
import dev.troupe.gfs.DeletedFile;
import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Quota;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.Requester;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.rights.PathRights.Use;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * A client that checks each path before it asks, and has the master check the modes. A {@link
 * FileStatus} counts as what it says, so the caller must never take one from a user: {@link
 * #statById} makes it from a path and an id. Calls that are not listed here are unsupported, and no
 * replica is read directly.
 */
public record ConfinedGfs(Gfs gfs, PathRights rights, FileIds ids) implements Gfs {

  /** Takes a client that is nobody's. */
  public ConfinedGfs {
    gfs = gfs.onBehalfOf(Requester.of(rights.user()));
  }

  /** The master has checked the way to the file when it told of it. */
  private <T> T ifReadable(FileStatus file, Supplier<T> call, Function<GfsException, T> failed) {
    try {
      new ModeRules(Requester.of(rights.user())).require(file, ModeRules.READ);
    } catch (GfsException denied) {
      return failed.apply(denied);
    }
    return call.get();
  }

  private <T> CompletionStage<T> stage(Use use, String path, Supplier<CompletionStage<T>> call) {
    Optional<GfsException> refusal = rights.refusal(use, path);
    return refusal.isPresent() ? CompletableFuture.failedFuture(refusal.get()) : call.get();
  }

  private <T> Source<T, NotUsed> source(Use use, String path, Supplier<Source<T, NotUsed>> call) {
    Optional<GfsException> refusal = rights.refusal(use, path);
    return refusal.isPresent() ? Source.failed(refusal.get()) : call.get();
  }

  /** Checks again before the file appears, since a write may outlast the right. */
  private Sink<ByteString, CompletionStage<FileStatus>> sink(
      String path, Supplier<Sink<ByteString, CompletionStage<FileStatus>>> call) {
    Optional<GfsException> refusal = rights.refusal(Use.WRITE, path);
    if (refusal.isPresent()) {
      return Sink.<ByteString>cancelled()
          .mapMaterializedValue(none -> CompletableFuture.failedFuture(refusal.get()));
    }
    return Flow.of(ByteString.class)
        .concatLazy(
            Source.<ByteString, NotUsed>lazySource(() -> source(Use.WRITE, path, Source::empty)))
        .toMat(call.get(), Keep.right());
  }

  @Override
  public CompletionStage<Done> mkdirs(String path) {
    return stage(Use.MAKE_FOLDER, path, () -> gfs.mkdirs(path));
  }

  @Override
  public CompletionStage<FileStatus> stat(String path) {
    return stage(Use.SEE, path, () -> gfs.stat(path).thenApply(this::noted));
  }

  @Override
  public CompletionStage<FileStatus> statById(String path, long fileId) {
    return stage(
        Use.READ,
        path,
        () ->
            ids.hasHad(rights.user().id(), fileId, path)
                ? gfs.statById(path, fileId)
                : stat(path).thenApply(now -> ifSame(now, fileId)));
  }

  private static FileStatus ifSame(FileStatus now, long fileId) {
    if (now.fileId() != fileId) {
      throw new GfsException(Refusal.NOT_FOUND, now.path(), "was replaced meanwhile");
    }
    return now;
  }

  private FileStatus noted(FileStatus file) {
    ids.note(rights.user().id(), file);
    return file;
  }

  @Override
  public CompletionStage<List<FileStatus>> list(String path) {
    return list(path, "", Integer.MAX_VALUE);
  }

  /** A folder above the user's is refused: a copy or a job would take a part of it for all. */
  @Override
  public CompletionStage<List<FileStatus>> list(String path, String after, int max) {
    return stage(
        Use.READ,
        path,
        () -> gfs.list(path, after, max).thenApply(all -> all.stream().map(this::noted).toList()));
  }

  @Override
  public CompletionStage<Done> delete(String path, boolean recursive) {
    return stage(Use.DELETE, path, () -> gfs.delete(path, recursive));
  }

  @Override
  public CompletionStage<Done> deleteForGood(String path, boolean recursive) {
    return stage(Use.DELETE, path, () -> gfs.deleteForGood(path, recursive));
  }

  @Override
  public Source<DeletedFile, NotUsed> listDeleted(String path) {
    return source(
        Use.SEE,
        path,
        () -> gfs.listDeleted(path).filter(one -> rights.allows(Use.READ, one.file().path())));
  }

  @Override
  public CompletionStage<Done> undelete(String path, String to) {
    return stage(Use.WRITE, path, () -> stage(Use.WRITE, to, () -> gfs.undelete(path, to)));
  }

  /** The master checks that the deletion has had the path. */
  @Override
  public CompletionStage<Done> undelete(DeletedFile deleted, String to) {
    return stage(
        Use.WRITE,
        deleted.file().path(),
        () -> stage(Use.WRITE, to, () -> gfs.undelete(deleted, to)));
  }

  @Override
  public CompletionStage<Long> purge(String path) {
    return stage(Use.WRITE, path, () -> gfs.purge(path));
  }

  @Override
  public CompletionStage<Done> snapshot(String from, String to) {
    return stage(Use.READ, from, () -> stage(Use.WRITE, to, () -> gfs.snapshot(from, to)));
  }

  @Override
  public CompletionStage<ContentSummary> contentSummary(String path) {
    return stage(Use.READ, path, () -> gfs.contentSummary(path));
  }

  @Override
  public CompletionStage<Quota> setQuota(String path, long bytes, long files) {
    return stage(Use.ADMINISTER, path, () -> gfs.setQuota(path, bytes, files));
  }

  /** A user also learns of the quotas above her folders, since they can refuse her writes. */
  @Override
  public CompletionStage<List<Quota>> quotas(String path) {
    return stage(Use.SEE, path, () -> gfs.quotas(path));
  }

  @Override
  public Source<Quota, NotUsed> quotasBelow(String path) {
    return source(
        Use.SEE,
        path,
        () -> gfs.quotasBelow(path).filter(quota -> rights.allows(Use.SEE, quota.path())));
  }

  @Override
  public CompletionStage<Done> makeStagingFolder(String path, String target) {
    // A user may delete her job's folder, but write only the attachments in it.
    Use owning = rights.refusal(Use.WRITE, path).isEmpty() ? Use.WRITE : Use.DELETE;
    return stage(
        Use.WRITE, target, () -> stage(owning, path, () -> gfs.makeStagingFolder(path, target)));
  }

  @Override
  public CompletionStage<Done> setReplication(String path, int replication) {
    return stage(Use.WRITE, path, () -> gfs.setReplication(path, replication));
  }

  @Override
  public CompletionStage<Done> rename(String from, String to, boolean overwrite) {
    return stage(
        Use.WRITE, from, () -> stage(Use.WRITE, to, () -> gfs.rename(from, to, overwrite)));
  }

  /** The master checks that all which is replaced or kept lies in the target. */
  @Override
  public CompletionStage<FolderMerge.Outcome> merge(FolderMerge merge) {
    return stage(
        Use.WRITE,
        merge.from(),
        () ->
            stage(
                Use.WRITE,
                merge.to(),
                () -> stage(Use.WRITE, merge.receipt(), () -> gfs.merge(merge))));
  }

  @Override
  public CompletionStage<List<FileChunk>> locations(String path) {
    return stage(Use.READ, path, () -> gfs.locations(path));
  }

  @Override
  public CompletionStage<List<FileChunk>> locations(String path, int first, int max) {
    return stage(Use.READ, path, () -> gfs.locations(path, first, max));
  }

  @Override
  public CompletionStage<List<FileChunk>> locationsPrimaryFirst(String path) {
    return stage(Use.READ, path, () -> gfs.locationsPrimaryFirst(path));
  }

  @Override
  public Source<ByteString, NotUsed> read(String path, long offset, long length) {
    return source(Use.READ, path, () -> gfs.read(path, offset, length));
  }

  @Override
  public Source<ByteString, NotUsed> read(FileStatus file, long offset, long length) {
    return source(
        Use.READ,
        file.path(),
        () -> ifReadable(file, () -> gfs.read(file, offset, length), Source::failed));
  }

  @Override
  public CompletionStage<ByteString> readAt(FileStatus file, long offset, int length) {
    return stage(
        Use.READ,
        file.path(),
        () ->
            ifReadable(
                file, () -> gfs.readAt(file, offset, length), CompletableFuture::failedStage));
  }

  @Override
  public Sink<ByteString, CompletionStage<FileStatus>> write(String path, WriteOptions options) {
    return sink(path, () -> gfs.write(path, options));
  }

  @Override
  public Sink<ByteString, CompletionStage<FileStatus>> appendTo(String path) {
    return sink(
        path,
        () ->
            Sink.completionStageSink(
                    checkWrite(path).thenCompose(done -> gfs.stat(path)).thenApply(gfs::appendTo))
                .mapMaterializedValue(begun -> begun.thenCompose(file -> file)));
  }

  @Override
  public CompletionStage<Done> checkWrite(String path) {
    return stage(Use.WRITE, path, () -> gfs.checkWrite(path));
  }

  @Override
  public CompletionStage<FileStatus> writeDraft(String path, byte[] bytes, WriteOptions options) {
    return stage(Use.WRITE, path, () -> gfs.writeDraft(path, bytes, options));
  }

  @Override
  public CompletionStage<FileStatus> publishDraft(
      FileStatus draft, String path, boolean overwrite) {
    return stage(Use.WRITE, path, () -> gfs.publishDraft(draft, path, overwrite));
  }

  @Override
  public CompletionStage<Done> append(String path, ByteString record) {
    return append(path, List.of(record));
  }

  /** One check serves all records, which keeps them in order. */
  public CompletionStage<Done> append(String path, List<ByteString> records) {
    return checkWrite(path)
        .thenCompose(
            allowed ->
                records.stream()
                    .map(record -> gfs.append(path, record))
                    .reduce(
                        CompletableFuture.completedFuture(allowed),
                        (all, next) -> all.thenCombine(next, (both, done) -> done)));
  }

  @Override
  public Source<ByteString, NotUsed> records(String path) {
    return source(Use.READ, path, () -> gfs.records(path));
  }

  @Override
  public Source<ByteString, NotUsed> records(String path, int chunk) {
    return source(Use.READ, path, () -> gfs.records(path, chunk));
  }

  @Override
  public Source<ByteString, NotUsed> records(FileStatus file, int chunk, long length) {
    return source(
        Use.READ,
        file.path(),
        () -> ifReadable(file, () -> gfs.records(file, chunk, length), Source::failed));
  }

  @Override
  public CompletionStage<Long> committedLength(FileStatus file) {
    return stage(Use.READ, file.path(), () -> gfs.committedLength(file));
  }

  @Override
  public Source<CheckedFiles, NotUsed> check(String path) {
    return source(Use.READ, path, () -> gfs.check(path));
  }

  @Override
  public CompletionStage<List<ChunkServerUsage>> usage() {
    return stage(Use.SEE, "/", gfs::usage);
  }

  @Override
  public CompletionStage<Balancing> balance(int percent) {
    return stage(Use.ADMINISTER, "/", () -> gfs.balance(percent));
  }

  /** The client stays its owner's. */
  @Override
  public void close() {}
}
