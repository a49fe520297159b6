package dev.troupe.app.mapreduce;

import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobFiles.InputFile;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.InputListing;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * The calls of {@link MapReduceClient} and {@link JobFiles} that a node makes for a command. Each
 * may be repeated over the data lane.
 */
interface JobCalls extends RegistryCalls {

  /** Of a file or a piece of one. More goes over the data lane, which streams it. */
  int MAX_BYTES = 4 << 20;

  CompletionStage<List<InputFile>> inputs(List<String> paths);

  CompletionStage<InputListing> listing(List<String> paths);

  CompletionStage<byte[]> head(JobSpec job, Split split);

  /** Fails beyond {@link #MAX_BYTES}. */
  CompletionStage<byte[]> fetch(JobSpec job, Split split, byte[] head);

  CompletionStage<byte[]> head(String path, int bytes);

  CompletionStage<Done> write(String path, byte[] bytes);

  CompletionStage<Boolean> exists(String path);

  CompletionStage<List<String>> names(String folder);

  CompletionStage<Done> move(String from, String to, boolean overwrite);

  CompletionStage<Done> delete(String path);

  CompletionStage<FolderVersion> version(String folder);

  CompletionStage<FolderMerge.Outcome> merge(FolderMerge merge);

  CompletionStage<Done> makeFolder(String path);

  CompletionStage<Done> chargeTo(String output, String folder);

  CompletionStage<byte[]> read(Split bytes);
}
