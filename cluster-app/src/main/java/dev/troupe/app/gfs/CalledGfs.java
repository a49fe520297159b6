package dev.troupe.app.gfs;

import dev.troupe.app.OwnThread;
import dev.troupe.gfs.Balancing;
import dev.troupe.gfs.CheckedFiles;
import dev.troupe.gfs.ChunkServerUsage;
import dev.troupe.gfs.ContentSummary;
import dev.troupe.gfs.DeletedFile;
import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.Quota;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.merge.FolderMerge;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The calls of {@link Gfs} that become {@link GfsCalls}, whichever way those travel. */
abstract class CalledGfs implements Gfs {

  private record Draft(ByteString bytes, WriteOptions options) {}

  private final GfsCalls calls;
  private final Map<Long, Draft> drafts = new ConcurrentHashMap<>();

  CalledGfs(GfsCalls calls) {
    this.calls = calls;
  }

  /** Only a change needs one, so a command that reads does not pay for the generator's start. */
  private static long ticket() {
    return new SecureRandom().nextLong();
  }

  @Override
  public CompletionStage<Done> mkdirs(String path) {
    return calls.mkdirs(ticket(), path);
  }

  @Override
  public CompletionStage<FileStatus> stat(String path) {
    return calls.stat(path);
  }

  @Override
  public CompletionStage<FileStatus> statById(String path, long fileId) {
    return calls.statById(path, fileId);
  }

  @Override
  public CompletionStage<List<FileStatus>> list(String path) {
    return list(path, "", Integer.MAX_VALUE);
  }

  @Override
  public CompletionStage<List<FileStatus>> list(String path, String after, int max) {
    return inPages(
        new ArrayList<>(),
        max,
        (found, count) ->
            calls.list(
                path, found.isEmpty() ? after : GfsGlob.name(found.get(found.size() - 1)), count));
  }

  @Override
  public CompletionStage<List<FileChunk>> locations(String path) {
    return inPages(
        new ArrayList<>(),
        Integer.MAX_VALUE,
        (found, count) -> calls.locations(path, found.size(), count));
  }

  /** A further page has a thread of its own, or calls that block would nest without end. */
  private static <T> CompletionStage<List<T>> inPages(
      List<T> found, int max, BiFunction<List<T>, Integer, CompletionStage<List<T>>> next) {
    int count = Math.min(max - found.size(), GfsCalls.PAGE);
    return next.apply(found, count)
        .thenCompose(
            page -> {
              found.addAll(page);
              CompletionStage<List<T>> soFar = CompletableFuture.completedFuture(found);
              return page.size() < count || found.size() == max
                  ? soFar
                  : soFar.thenComposeAsync(some -> inPages(some, max, next), OwnThread::execute);
            });
  }

  @Override
  public CompletionStage<Done> delete(String path, boolean recursive) {
    return calls.delete(ticket(), path, recursive);
  }

  @Override
  public CompletionStage<Done> deleteForGood(String path, boolean recursive) {
    return calls.deleteForGood(ticket(), path, recursive);
  }

  @Override
  public Source<DeletedFile, NotUsed> listDeleted(String path) {
    return calls.deleted(path);
  }

  @Override
  public CompletionStage<Done> undelete(String path, String to) {
    return calls.undelete(ticket(), path, to);
  }

  @Override
  public CompletionStage<Done> undelete(DeletedFile deleted, String to) {
    return calls.undeleteOne(ticket(), deleted, to);
  }

  @Override
  public CompletionStage<Long> purge(String path) {
    return calls.purge(ticket(), path);
  }

  @Override
  public CompletionStage<Done> snapshot(String from, String to) {
    return calls.snapshot(ticket(), from, to);
  }

  @Override
  public CompletionStage<ContentSummary> contentSummary(String path) {
    return calls.summary(path);
  }

  @Override
  public CompletionStage<Quota> setQuota(String path, long bytes, long files) {
    return calls.setQuota(ticket(), path, bytes, files);
  }

  @Override
  public CompletionStage<List<Quota>> quotas(String path) {
    return calls.quotas(path);
  }

  @Override
  public Source<Quota, NotUsed> quotasBelow(String path) {
    return calls.quotasBelow(path);
  }

  @Override
  public CompletionStage<Done> makeStagingFolder(String path, String target) {
    return calls.makeStagingFolder(ticket(), path, target);
  }

  @Override
  public CompletionStage<Done> setReplication(String path, int replication) {
    return calls.setReplication(ticket(), path, replication);
  }

  @Override
  public CompletionStage<Done> rename(String from, String to, boolean overwrite) {
    return calls.rename(ticket(), from, to, overwrite);
  }

  @Override
  public CompletionStage<FolderMerge.Outcome> merge(FolderMerge merge) {
    return calls.merge(ticket(), merge);
  }

  @Override
  public Source<ByteString, NotUsed> read(String path, long offset, long length) {
    return Source.lazyCompletionStage(() -> stat(path))
        .flatMapConcat(file -> read(file, offset, length));
  }

  @Override
  public CompletionStage<ByteString> readAt(FileStatus file, long offset, int length) {
    CompletionStage<ByteString> first =
        calls.read(file.path(), file.fileId(), offset, Math.min(length, GfsLimits.PIECE));
    return length <= GfsLimits.PIECE || offset + GfsLimits.PIECE >= file.length()
        ? first
        : first.thenCombine(
            readAt(file, offset + GfsLimits.PIECE, length - GfsLimits.PIECE), ByteString::concat);
  }

  CompletionStage<FileStatus> put(String path, ByteString bytes, WriteOptions options) {
    return calls.put(ticket(), path, options, bytes);
  }

  /** The bytes wait here until they are published. */
  @Override
  public CompletionStage<FileStatus> writeDraft(String path, byte[] bytes, WriteOptions options) {
    long id = ticket();
    drafts.put(id, new Draft(ByteString.fromArray(bytes), options));
    return CompletableFuture.completedFuture(
        new FileStatus("", id, FileKind.PLAIN, bytes.length, 0, 0, 0, 0));
  }

  @Override
  public CompletionStage<FileStatus> publishDraft(
      FileStatus draft, String path, boolean overwrite) {
    Draft kept = drafts.remove(draft.fileId());
    return put(
        path,
        kept.bytes(),
        new WriteOptions(overwrite, kept.options().replication(), kept.options().chunkSize()));
  }

  @Override
  public Source<ByteString, NotUsed> records(String path) {
    return ungrouped(calls.records(path));
  }

  @Override
  public Source<ByteString, NotUsed> records(String path, int chunk) {
    return Source.lazyCompletionStage(() -> stat(path))
        .flatMapConcat(file -> records(file, chunk, Long.MAX_VALUE));
  }

  @Override
  public Source<ByteString, NotUsed> records(FileStatus file, int chunk, long length) {
    return ungrouped(calls.chunkRecords(file.path(), file.fileId(), chunk, length));
  }

  private static Source<ByteString, NotUsed> ungrouped(Source<List<byte[]>, NotUsed> groups) {
    return groups.mapConcat(group -> group).map(ByteString::fromArrayUnsafe);
  }

  @Override
  public CompletionStage<Long> committedLength(FileStatus file) {
    return calls.committedLength(file.path(), file.fileId());
  }

  @Override
  public Source<CheckedFiles, NotUsed> check(String path) {
    return calls.check(path);
  }

  @Override
  public CompletionStage<List<ChunkServerUsage>> usage() {
    return calls.usage();
  }

  @Override
  public CompletionStage<Balancing> balance(int percent) {
    return calls.balance(percent);
  }
}
