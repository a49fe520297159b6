package dev.troupe.gfs.client;

import dev.troupe.gfs.ContentSummary;
import dev.troupe.gfs.DeletedFile;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.DeletedListing;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.Purged;
import dev.troupe.gfs.Quota;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.protocol.AttributeMessage;
import dev.troupe.gfs.protocol.AttributeMessage.QuotaListing;
import dev.troupe.gfs.protocol.AttributeMessage.SetAttributes;
import dev.troupe.gfs.protocol.PackMessage;
import dev.troupe.net.Address;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The calls of {@link Gfs} about deleted files, quotas and attributes, which need only the master.
 */
public abstract class NamespaceCalls implements Gfs {

  /** Fails with a {@link GfsException} about the path if the master refuses. */
  public abstract CompletionStage<Answer> askMaster(
      String path, BiFunction<Address, Long, MasterRequest> request);

  public final CompletionStage<Done> change(
      String path, BiFunction<Address, Long, MasterRequest> request) {
    return askMaster(path, request).thenApply(answer -> Done.getInstance());
  }

  @Override
  public CompletionStage<FileStatus> publishDraft(
      FileStatus draft, String path, boolean overwrite) {
    Optional<PackRange> packed = PackRange.ofDraft(draft);
    return askMaster(
            path,
            (self, id) ->
                packed.isPresent()
                    ? new PackMessage.PublishPacked(
                        self, id, packed.get(), draft.chunkSize(), path, overwrite)
                    : new GfsMessage.Publish(
                        self, id, draft.fileId(), path, draft.length(), overwrite))
        .thenApply(answer -> ((GfsMessage.Status) answer).file());
  }

  @Override
  public CompletionStage<Done> deleteForGood(String path, boolean recursive) {
    return change(path, (self, id) -> new GfsMessage.Delete(self, id, path, recursive, true));
  }

  @Override
  public CompletionStage<FolderMerge.Outcome> merge(FolderMerge merge) {
    return askMaster(merge.to(), (self, id) -> new GfsMessage.Merge(self, id, merge))
        .thenApply(done -> FolderMerge.Outcome.MERGED)
        .exceptionallyCompose(
            failure -> {
              Refusal why = failure.getCause() instanceof GfsException no ? no.why() : null;
              if (why == Refusal.NOT_EMPTY) {
                return CompletableFuture.completedStage(FolderMerge.Outcome.CHANGED);
              }
              return why == Refusal.ALREADY_EXISTS
                  ? CompletableFuture.completedStage(FolderMerge.Outcome.TAKEN)
                  : CompletableFuture.failedStage(failure);
            });
  }

  @Override
  public Source<DeletedFile, NotUsed> listDeleted(String path) {
    return Source.unfoldAsync(new DeletedListing(0, List.of(), true), last -> pageAfter(path, last))
        .mapConcat(files -> files);
  }

  private CompletionStage<Optional<Pair<DeletedListing, List<DeletedFile>>>> pageAfter(
      String path, DeletedListing before) {
    if (!before.more()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    Optional<DeletedFile> last = before.files().stream().reduce((one, next) -> next);
    String afterPath = last.map(one -> one.file().path()).orElse("");
    long afterId = last.map(DeletedFile::id).orElse(0L);
    return askMaster(
            path, (self, id) -> new GfsMessage.ListDeleted(self, id, path, afterPath, afterId))
        .thenApply(answer -> (DeletedListing) answer)
        .thenApply(page -> Optional.of(Pair.create(page, page.files())));
  }

  @Override
  public CompletionStage<Done> undelete(String path, String to) {
    return change(path, (self, id) -> new GfsMessage.Undelete(self, id, path, 0, to));
  }

  @Override
  public CompletionStage<Done> undelete(DeletedFile deleted, String to) {
    String path = deleted.file().path();
    return change(path, (self, id) -> new GfsMessage.Undelete(self, id, path, deleted.id(), to));
  }

  @Override
  public CompletionStage<Long> purge(String path) {
    return purge(path, 0);
  }

  private CompletionStage<Long> purge(String path, long before) {
    return askMaster(path, (self, id) -> new GfsMessage.Purge(self, id, path))
        .thenApply(answer -> (Purged) answer)
        .thenCompose(
            some ->
                some.more()
                    ? purge(path, before + some.count())
                    : CompletableFuture.completedFuture(before + some.count()));
  }

  @Override
  public CompletionStage<ContentSummary> contentSummary(String path) {
    return askMaster(path, (self, id) -> new AttributeMessage.Summarize(self, id, path))
        .thenApply(answer -> ((AttributeMessage.Summary) answer).content());
  }

  @Override
  public CompletionStage<Quota> setQuota(String path, long bytes, long files) {
    return askMaster(
            path, (self, id) -> new AttributeMessage.SetQuota(self, id, path, bytes, files))
        .thenApply(answer -> ((QuotaListing) answer).quotas().get(0));
  }

  @Override
  public CompletionStage<List<Quota>> quotas(String path) {
    return quotas(path, null).thenApply(QuotaListing::quotas);
  }

  private CompletionStage<QuotaListing> quotas(String path, String belowAfter) {
    return askMaster(
            path, (self, id) -> new AttributeMessage.Summarize(self, id, path, true, belowAfter))
        .thenApply(QuotaListing.class::cast);
  }

  @Override
  public Source<Quota, NotUsed> quotasBelow(String path) {
    return Source.unfoldAsync(new QuotaListing(0, List.of(), true), last -> quotasAfter(path, last))
        .mapConcat(quotas -> quotas);
  }

  private CompletionStage<Optional<Pair<QuotaListing, List<Quota>>>> quotasAfter(
      String path, QuotaListing before) {
    String after = before.quotas().stream().map(Quota::path).reduce("", (one, next) -> next);
    return before.more()
        ? quotas(path, after).thenApply(page -> Optional.of(Pair.create(page, page.quotas())))
        : CompletableFuture.completedFuture(Optional.empty());
  }

  @Override
  public CompletionStage<Done> makeStagingFolder(String path, String target) {
    return change(target, (self, id) -> new GfsMessage.MakeFolder(self, id, path, target));
  }

  @Override
  public CompletionStage<Done> setReplication(String path, int replication) {
    return change(
        path, (self, id) -> new AttributeMessage.SetReplication(self, id, path, replication));
  }

  @Override
  public CompletionStage<Done> setTimes(String path, long modifiedMillis, long accessedMillis) {
    return change(
        path,
        (self, id) ->
            new SetAttributes(self, id, path, null, null, null, modifiedMillis, accessedMillis));
  }

  @Override
  public CompletionStage<Done> setOwner(String path, String owner, String group) {
    return change(
        path, (self, id) -> new SetAttributes(self, id, path, owner, group, null, -1, -1));
  }

  @Override
  public CompletionStage<Done> setPermission(String path, int permission) {
    return change(
        path, (self, id) -> new SetAttributes(self, id, path, null, null, permission, -1, -1));
  }
}
