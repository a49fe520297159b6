package dev.troupe.app.gfs;

import dev.troupe.app.calls.GatewayClient;
import dev.troupe.app.calls.GatewayClient.Reply;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.gfs.Balancing;
import dev.troupe.gfs.CheckedFiles;
import dev.troupe.gfs.ChunkServerUsage;
import dev.troupe.gfs.ContentSummary;
import dev.troupe.gfs.DeletedFile;
import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.Quota;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.merge.FolderMerge;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** GFS for a command that has only a login. A node's {@link GfsGateway} makes its calls. */
final class RemoteGfs implements Gfs {

  private static final int READ_AHEAD = 4;
  private static final ByteString NONE = ByteString.emptyByteString();

  private record Draft(ByteString bytes, WriteOptions options) {}

  private final GatewayClient client;
  private final RecordBatches records;
  private final SecureRandom random = new SecureRandom();
  private final Map<Long, Draft> drafts = new ConcurrentHashMap<>();

  RemoteGfs(KnownCluster cluster) {
    client = new GatewayClient(cluster, GfsService.NAME);
    records = new RecordBatches(client);
  }

  Home home() {
    return GfsConnection.await(client.call("home")).as(Home.class);
  }

  /** Fails with a {@link GfsException} if the user lacks the right. */
  void requireWritable(String path) {
    GfsConnection.await(client.call("may-write", path));
  }

  /** The ticket lets another node repeat it. */
  private CompletionStage<Reply> change(String name, ByteString bytes, Object... arguments) {
    return client.send(
        name, bytes, Stream.concat(Stream.of(random.nextLong()), Stream.of(arguments)).toArray());
  }

  private CompletionStage<Done> done(String name, Object... arguments) {
    return change(name, NONE, arguments).thenApply(reply -> Done.done());
  }

  /** Says what the failure of a node has done to a file. */
  static <T> CompletionStage<T> explained(
      Throwable failure, Refusal why, String path, String effect) {
    return CompletableFuture.failedStage(
        failure.getCause() instanceof GatewayClient.BrokenOff broken
            ? new GfsException(why, path, broken.getMessage() + "; " + effect)
            : failure);
  }

  @Override
  public CompletionStage<Done> mkdirs(String path) {
    return done("mkdirs", path);
  }

  @Override
  public CompletionStage<FileStatus> stat(String path) {
    return client.call("stat", path).thenApply(reply -> reply.as(FileStatus.class));
  }

  @Override
  public CompletionStage<FileStatus> statById(String path, long fileId) {
    return client.call("stat-by-id", path, fileId).thenApply(reply -> reply.as(FileStatus.class));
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
        FileStatus.class,
        (found, count) ->
            client.call(
                "list",
                path,
                found.isEmpty() ? after : GfsGlob.name(found.get(found.size() - 1)),
                count));
  }

  @Override
  public CompletionStage<List<FileChunk>> locations(String path) {
    return inPages(
        new ArrayList<>(),
        Integer.MAX_VALUE,
        FileChunk.class,
        (found, count) -> client.call("locations", path, found.size(), count));
  }

  private static <T> CompletionStage<List<T>> inPages(
      List<T> found,
      int max,
      Class<T> type,
      BiFunction<List<T>, Integer, CompletionStage<Reply>> next) {
    int count = Math.min(max - found.size(), GfsGateway.PAGE);
    return next.apply(found, count)
        .thenCompose(
            reply -> {
              List<T> page = reply.asListOf(type);
              found.addAll(page);
              return page.size() < count || found.size() == max
                  ? CompletableFuture.completedFuture(found)
                  : inPages(found, max, type, next);
            });
  }

  @Override
  public CompletionStage<Done> delete(String path, boolean recursive) {
    return done("delete", path, recursive);
  }

  @Override
  public CompletionStage<Done> deleteForGood(String path, boolean recursive) {
    return done("delete-for-good", path, recursive);
  }

  @Override
  public Source<DeletedFile, NotUsed> listDeleted(String path) {
    return client.stream(DeletedFile.class, "deleted", path);
  }

  @Override
  public CompletionStage<Done> undelete(String path, String to) {
    return done("undelete", path, to);
  }

  @Override
  public CompletionStage<Done> undelete(DeletedFile deleted, String to) {
    return done("undelete-one", deleted, to);
  }

  @Override
  public CompletionStage<Long> purge(String path) {
    return change("purge", NONE, path).thenApply(reply -> reply.as(Long.class));
  }

  @Override
  public CompletionStage<Done> snapshot(String from, String to) {
    return done("snapshot", from, to);
  }

  @Override
  public CompletionStage<ContentSummary> contentSummary(String path) {
    return client.call("summary", path).thenApply(reply -> reply.as(ContentSummary.class));
  }

  @Override
  public CompletionStage<Quota> setQuota(String path, long bytes, long files) {
    return change("set-quota", NONE, path, bytes, files).thenApply(reply -> reply.as(Quota.class));
  }

  @Override
  public CompletionStage<List<Quota>> quotas(String path) {
    return client.call("quotas", path).thenApply(reply -> reply.asListOf(Quota.class));
  }

  @Override
  public Source<Quota, NotUsed> quotasBelow(String path) {
    return client.stream(Quota.class, "quotas-below", path);
  }

  @Override
  public CompletionStage<Done> makeStagingFolder(String path, String target) {
    return done("make-staging-folder", path, target);
  }

  @Override
  public CompletionStage<Done> setReplication(String path, int replication) {
    return done("set-replication", path, replication);
  }

  @Override
  public CompletionStage<Done> rename(String from, String to, boolean overwrite) {
    return done("rename", from, to, overwrite);
  }

  @Override
  public CompletionStage<FolderMerge.Outcome> merge(FolderMerge merge) {
    return change("merge", NONE, merge).thenApply(reply -> reply.as(FolderMerge.Outcome.class));
  }

  @Override
  public Source<ByteString, NotUsed> read(String path, long offset, long length) {
    return Source.lazyCompletionStage(() -> stat(path))
        .flatMapConcat(file -> read(file, offset, length));
  }

  /** It asks for one piece at least, so that the node refuses what is no plain file. */
  @Override
  public Source<ByteString, NotUsed> read(FileStatus file, long offset, long length) {
    long end = offset + Math.max(0, Math.min(length, file.length() - offset));
    return Source.fromIterator(
            () ->
                LongStream.iterate(
                        offset, at -> at == offset || at < end, at -> at + GfsLimits.PIECE)
                    .iterator())
        .mapAsync(READ_AHEAD, at -> piece(file, at, (int) Math.min(GfsLimits.PIECE, end - at)))
        .filter(ByteString::nonEmpty);
  }

  @Override
  public CompletionStage<ByteString> readAt(FileStatus file, long offset, int length) {
    CompletionStage<ByteString> first = piece(file, offset, Math.min(length, GfsLimits.PIECE));
    return length <= GfsLimits.PIECE || offset + GfsLimits.PIECE >= file.length()
        ? first
        : first.thenCombine(
            readAt(file, offset + GfsLimits.PIECE, length - GfsLimits.PIECE), ByteString::concat);
  }

  private CompletionStage<ByteString> piece(FileStatus file, long offset, int length) {
    return client.call("read", file.path(), file.fileId(), offset, length).thenApply(Reply::bytes);
  }

  @Override
  public Sink<ByteString, CompletionStage<FileStatus>> write(String path, WriteOptions options) {
    return new RemoteUpload(
            client,
            path,
            () -> client.call("begin-write", path, options),
            Optional.of(bytes -> put(path, bytes, options)))
        .sink();
  }

  private CompletionStage<FileStatus> put(String path, ByteString bytes, WriteOptions options) {
    return change("put", bytes, path, options).thenApply(reply -> reply.as(FileStatus.class));
  }

  @Override
  public Sink<ByteString, CompletionStage<FileStatus>> appendTo(String path) {
    return new RemoteUpload(client, path, () -> client.call("begin-append", path), Optional.empty())
        .sink();
  }

  /** The bytes wait here until they are published. */
  @Override
  public CompletionStage<FileStatus> writeDraft(String path, byte[] bytes, WriteOptions options) {
    long id = random.nextLong();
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
  public CompletionStage<Done> append(String path, ByteString record) {
    return records.append(path, record);
  }

  @Override
  public Source<ByteString, NotUsed> records(String path) {
    return ungrouped(client.stream(byte[][].class, "records", path));
  }

  @Override
  public Source<ByteString, NotUsed> records(String path, int chunk) {
    return Source.lazyCompletionStage(() -> stat(path))
        .flatMapConcat(file -> records(file, chunk, Long.MAX_VALUE));
  }

  @Override
  public Source<ByteString, NotUsed> records(FileStatus file, int chunk, long length) {
    return ungrouped(
        client.stream(byte[][].class, "chunk-records", file.path(), file.fileId(), chunk, length));
  }

  private static Source<ByteString, NotUsed> ungrouped(Source<byte[][], NotUsed> groups) {
    return groups.mapConcat(group -> Stream.of(group).map(ByteString::fromArrayUnsafe).toList());
  }

  @Override
  public CompletionStage<Long> committedLength(FileStatus file) {
    return client
        .call("committed-length", file.path(), file.fileId())
        .thenApply(reply -> reply.as(Long.class));
  }

  @Override
  public Source<CheckedFiles, NotUsed> check(String path) {
    return client.stream(CheckedFiles.class, "check", path);
  }

  @Override
  public CompletionStage<List<ChunkServerUsage>> usage() {
    return client.call("usage").thenApply(reply -> reply.asListOf(ChunkServerUsage.class));
  }

  @Override
  public CompletionStage<Balancing> balance(int percent) {
    return client.call("balance", percent).thenApply(reply -> reply.as(Balancing.class));
  }

  /** Its threads end with the command. */
  @Override
  public void close() {}
}
