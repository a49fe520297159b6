package dev.troupe.app.gfs;

import dev.troupe.app.calls.Call;
import dev.troupe.gfs.Balancing;
import dev.troupe.gfs.CheckedFiles;
import dev.troupe.gfs.ChunkServerUsage;
import dev.troupe.gfs.ContentSummary;
import dev.troupe.gfs.DeletedFile;
import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.Quota;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.common.GfsAudit;
import dev.troupe.gfs.common.SharedName;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.Origin;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Makes {@link GfsCalls} with the clients of this process, be it a node or a command.
 *
 * @param connect makes a client whose name is drawn from the generator
 * @param confine limits a client to the caller's rights
 */
record DirectGfsCalls(
    Gfs client,
    Function<RandomGenerator, Gfs> connect,
    UnaryOperator<Gfs> confine,
    Audit audit,
    Origin by)
    implements GfsCalls.Trusted {

  private static final int RECORD_BYTES = 256 << 10;

  private Gfs files() {
    return confine.apply(client);
  }

  /**
   * Makes the change as the first request of a client that is named by the ticket. The master then
   * takes a repetition for the same request. Cancelling the stage closes that client.
   */
  private <T> CompletionStage<T> once(long ticket, Function<Gfs, CompletionStage<T>> change) {
    Gfs named = connect.apply(new SharedName(ticket));
    try {
      CompletableFuture<T> result = change.apply(confine.apply(named)).toCompletableFuture();
      var unused = result.whenComplete((value, failure) -> named.close());
      return result;
    } catch (RuntimeException refused) {
      named.close();
      throw refused;
    }
  }

  @Override
  public CompletionStage<FileStatus> stat(String path) {
    return files().stat(path);
  }

  @Override
  public CompletionStage<FileStatus> statById(String path, long fileId) {
    return files().statById(path, fileId);
  }

  @Override
  public CompletionStage<List<FileStatus>> list(String path, String after, int max) {
    return files().list(path, after, Call.count(max, PAGE));
  }

  @Override
  public CompletionStage<ContentSummary> summary(String path) {
    return files().contentSummary(path);
  }

  @Override
  public CompletionStage<List<FileChunk>> locations(String path, int first, int max) {
    return files().locations(path, Call.count(first, Integer.MAX_VALUE), Call.count(max, PAGE));
  }

  @Override
  public CompletionStage<Long> committedLength(String path, long fileId) {
    return statById(path, fileId).thenCompose(files()::committedLength);
  }

  @Override
  public CompletionStage<List<Quota>> quotas(String path) {
    return files().quotas(path);
  }

  @Override
  public Source<Quota, NotUsed> quotasBelow(String path) {
    return files().quotasBelow(path);
  }

  @Override
  public CompletionStage<List<ChunkServerUsage>> usage() {
    return files().usage();
  }

  @Override
  public CompletionStage<Balancing> balance(int percent) {
    return files().balance(Call.count(percent, 100));
  }

  @Override
  public CompletionStage<ByteString> read(String path, long fileId, long offset, int length) {
    return statById(path, fileId).thenCompose(file -> readAt(file, offset, length));
  }

  @Override
  public CompletionStage<ByteString> readAt(FileStatus file, long offset, int length) {
    return files().readAt(file, offset, Call.count(length, GfsLimits.PIECE));
  }

  @Override
  public Source<DeletedFile, NotUsed> deleted(String path) {
    return files().listDeleted(path);
  }

  @Override
  public Source<CheckedFiles, NotUsed> check(String path) {
    return files().check(path);
  }

  @Override
  public Source<List<byte[]>, NotUsed> records(String path) {
    return grouped(files().records(path));
  }

  @Override
  public Source<List<byte[]>, NotUsed> chunkRecords(
      String path, long fileId, int chunk, long length) {
    int index = Call.count(chunk, Integer.MAX_VALUE);
    return Source.completionStage(statById(path, fileId))
        .flatMapConcat(file -> grouped(files().records(file, index, length)));
  }

  private static Source<List<byte[]>, NotUsed> grouped(Source<ByteString, NotUsed> records) {
    return records
        .map(ByteString::toArray)
        .groupedWeighted(RECORD_BYTES, record -> record.length + 16L);
  }

  @Override
  public CompletionStage<Done> mkdirs(long ticket, String path) {
    return once(ticket, gfs -> gfs.mkdirs(path));
  }

  @Override
  public CompletionStage<Done> makeStagingFolder(long ticket, String path, String target) {
    return once(ticket, gfs -> gfs.makeStagingFolder(path, target));
  }

  @Override
  public CompletionStage<Quota> setQuota(long ticket, String path, long bytes, long files) {
    return once(
        ticket, gfs -> GfsAudit.settingQuota(audit, by, path, gfs.setQuota(path, bytes, files)));
  }

  @Override
  public CompletionStage<Done> delete(long ticket, String path, boolean recursive) {
    return once(ticket, gfs -> deletions().of(path, false, () -> gfs.delete(path, recursive)));
  }

  @Override
  public CompletionStage<Done> deleteForGood(long ticket, String path, boolean recursive) {
    return once(
        ticket, gfs -> deletions().of(path, true, () -> gfs.deleteForGood(path, recursive)));
  }

  @Override
  public CompletionStage<Long> purge(long ticket, String path) {
    return once(ticket, gfs -> deletions().recorded(gfs.purge(path), GfsAudit.purged(by, path)));
  }

  private DeletionAudit deletions() {
    return new DeletionAudit(audit, by, files());
  }

  @Override
  public CompletionStage<Done> rename(long ticket, String from, String to, boolean overwrite) {
    return once(ticket, gfs -> gfs.rename(from, to, overwrite));
  }

  @Override
  public CompletionStage<Done> undelete(long ticket, String path, String to) {
    return once(ticket, gfs -> gfs.undelete(path, to));
  }

  @Override
  public CompletionStage<Done> undeleteOne(long ticket, DeletedFile deleted, String to) {
    return once(ticket, gfs -> gfs.undelete(deleted, to));
  }

  @Override
  public CompletionStage<Done> snapshot(long ticket, String from, String to) {
    return once(ticket, gfs -> gfs.snapshot(from, to));
  }

  @Override
  public CompletionStage<FolderMerge.Outcome> merge(long ticket, FolderMerge merge) {
    return once(ticket, gfs -> GfsAudit.merging(audit, by, merge, gfs.merge(merge)));
  }

  /** It may have to unpack the file, which no shared name can; a repetition does no harm. */
  @Override
  public CompletionStage<Done> setReplication(long ticket, String path, int replication) {
    return files().setReplication(path, Call.count(replication, Integer.MAX_VALUE));
  }

  /** The draft stays here, because whoever could name one could name another user's. */
  @Override
  public CompletionStage<FileStatus> put(
      long ticket, String path, WriteOptions options, ByteString bytes) {
    return once(
        ticket,
        gfs ->
            files()
                .writeDraft(path, bytes.toArray(), options)
                .thenCompose(draft -> gfs.publishDraft(draft, path, options.overwrite())));
  }
}
