package dev.troupe.app.gfs;

import dev.troupe.gfs.Balancing;
import dev.troupe.gfs.CheckedFiles;
import dev.troupe.gfs.ChunkServerUsage;
import dev.troupe.gfs.ContentSummary;
import dev.troupe.gfs.DeletedFile;
import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Quota;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.merge.FolderMerge;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The calls of {@link dev.troupe.gfs.Gfs} that a node makes for a command. Each may be repeated
 * elsewhere. A change has a random ticket, by which it takes effect once.
 */
public interface GfsCalls {

  /** Entries of a folder, or chunks of a file, in one answer. */
  int PAGE = 1_000;

  /** The size up to which a file is read or written in one call. */
  int SMALL_FILE = 256 << 10;

  /** Adds a call for the node's own account, whose word for a file's status is taken. */
  interface Trusted extends GfsCalls {
    CompletionStage<ByteString> readAt(FileStatus file, long offset, int length);
  }

  CompletionStage<FileStatus> stat(String path);

  CompletionStage<FileStatus> statById(String path, long fileId);

  CompletionStage<List<FileStatus>> list(String path, String after, int max);

  CompletionStage<ContentSummary> summary(String path);

  CompletionStage<List<FileChunk>> locations(String path, int first, int max);

  CompletionStage<Long> committedLength(String path, long fileId);

  CompletionStage<List<Quota>> quotas(String path);

  Source<Quota, NotUsed> quotasBelow(String path);

  CompletionStage<List<ChunkServerUsage>> usage();

  CompletionStage<Balancing> balance(int percent);

  CompletionStage<ByteString> read(String path, long fileId, long offset, int length);

  Source<DeletedFile, NotUsed> deleted(String path);

  Source<CheckedFiles, NotUsed> check(String path);

  Source<List<byte[]>, NotUsed> records(String path);

  Source<List<byte[]>, NotUsed> chunkRecords(String path, long fileId, int chunk, long length);

  CompletionStage<Done> mkdirs(long ticket, String path);

  CompletionStage<Done> makeStagingFolder(long ticket, String path, String target);

  CompletionStage<Quota> setQuota(long ticket, String path, long bytes, long files);

  CompletionStage<Done> delete(long ticket, String path, boolean recursive);

  CompletionStage<Done> deleteForGood(long ticket, String path, boolean recursive);

  CompletionStage<Done> rename(long ticket, String from, String to, boolean overwrite);

  CompletionStage<Done> undelete(long ticket, String path, String to);

  CompletionStage<Done> undeleteOne(long ticket, DeletedFile deleted, String to);

  CompletionStage<Long> purge(long ticket, String path);

  CompletionStage<Done> snapshot(long ticket, String from, String to);

  CompletionStage<FolderMerge.Outcome> merge(long ticket, FolderMerge merge);

  CompletionStage<Done> setReplication(long ticket, String path, int replication);

  CompletionStage<FileStatus> put(long ticket, String path, WriteOptions options, ByteString bytes);
}
