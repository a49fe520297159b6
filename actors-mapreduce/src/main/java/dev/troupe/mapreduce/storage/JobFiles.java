package dev.troupe.mapreduce.storage;

import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.input.InputKinds;
import dev.troupe.mapreduce.task.input.Inputs;
import dev.troupe.mapreduce.task.input.Packing;
import dev.troupe.net.users.Login;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import org.apache.pekko.Done;

/**
 * What MapReduce needs of the file system that holds its input and its output. No method blocks;
 * stages fail with a {@link JobFilesException}. Safe for all threads.
 */
public interface JobFiles {

  /**
   * A file that a job reads.
   *
   * @param length in bytes
   * @param chunkBytes length of its chunks, but for the last
   */
  record InputFile(String path, long length, long chunkBytes) {
    /** The files of a listing. */
    public static List<InputFile> allOf(InputListing listing) {
      return listing.files().stream()
          .map(file -> new InputFile(file.path(), file.length(), file.chunkBytes()))
          .toList();
    }
  }

  /** The user whose rights a job has; empty for an administrator's job. */
  default Optional<Login> owner(String job) {
    return Optional.empty();
  }

  /** These files as the registry, a coordinator or a worker may use them for a job. */
  default JobFiles forJob(String job) {
    return this;
  }

  /** These files as the job's own code may use them, which can name any path and id. */
  default JobFiles forCodeOf(String job) {
    return this;
  }

  /** The files at these paths, in their order: files themselves, and those in folders by path. */
  CompletionStage<List<InputFile>> inputs(List<String> paths);

  /** The same, with what was left out. */
  default CompletionStage<InputListing> listing(List<String> paths) {
    return inputs(paths)
        .thenApply(
            found ->
                new InputListing(
                    found.stream()
                        .map(
                            file ->
                                new FileTree.Entry(
                                    file.path(),
                                    FileTree.Kind.PLAIN,
                                    file.length(),
                                    file.chunkBytes()))
                        .toList(),
                    0,
                    found.isEmpty() ? paths : List.of()));
  }

  /**
   * Whether it can {@link #write} a {@link FileList}, and fetch the splits that are part of one.
   */
  default boolean knowsLists() {
    return false;
  }

  /** Writes a file from memory, in place of what is there. It appears whole or not at all. */
  default CompletionStage<Done> write(String path, byte[] bytes) {
    return CompletableFuture.failedStage(
        new JobFilesException(true, path + ": the file system takes only local files", null));
  }

  /** The chunks of files, by path, with the nodes that hold them (§3.4). */
  CompletionStage<Map<String, List<FileChunk>>> chunks(Collection<String> paths);

  /** Whether there is a file or folder of this path. */
  CompletionStage<Boolean> exists(String path);

  /** The first bytes of a file; fewer if it is shorter. */
  CompletionStage<byte[]> head(String path, int bytes);

  /** Reads from the very file that a split was planned for. */
  default CompletionStage<byte[]> head(Split split, int bytes) {
    return head(split.path(), bytes);
  }

  /** Exactly the bytes of a short split; fewer if its file ends before. */
  default CompletionStage<byte[]> read(Split bytes) {
    return CompletableFuture.failedStage(
        new JobFilesException(true, bytes.path() + ": the file system reads no ranges", null));
  }

  /** The first bytes of a split's file where they matter: they tell its packing and encoding. */
  default CompletionStage<byte[]> head(JobSpec job, Split split) {
    return !FileList.isList(split) && (InputKinds.readsStreams(job) || Packing.applies(job))
        ? head(split, Inputs.headBytes(job))
        : CompletableFuture.completedFuture(new byte[0]);
  }

  /**
   * Brings what a split needs of its file to the local disk, see {@link Inputs#cut}.
   *
   * @param head the first bytes of the file, as {@link #head(JobSpec, Split)} gives them
   * @param to a file that is made by this call, or replaced
   * @param progress is told how many bytes have come so far, on any thread
   */
  CompletionStage<Done> fetch(
      JobSpec job, Split split, byte[] head, Path to, LongConsumer progress);

  /** Brings a whole file to the local disk. */
  CompletionStage<Done> fetch(String path, Path to);

  /** Fetches a file as {@link #pin} has found it. */
  default CompletionStage<Done> fetch(Split file, Path to) {
    return fetch(file.path(), to);
  }

  /** The id and the length that a file has now; both are 0 if the file system has no ids. */
  default CompletionStage<Split> pin(String path) {
    return CompletableFuture.completedFuture(FileList.whole(path, 0));
  }

  /**
   * Writes a local file to a path, in place of what is there. It appears whole or not at all.
   *
   * @param progress is told how many bytes are written so far, on any thread
   */
  CompletionStage<Done> save(Path from, String path, LongConsumer progress);

  /**
   * Gives a file or folder another path, and makes the folders above it. It is done, too, if it was
   * done before: nothing is left at the old path, and something is at the new one.
   *
   * @param overwrite whether a file of that path is replaced; a folder never is
   */
  CompletionStage<Done> move(String from, String to, boolean overwrite);

  /** Tells later whether a folder has changed. */
  default CompletionStage<FolderVersion> version(String folder) {
    return CompletableFuture.failedStage(
        new JobFilesException(true, folder + ": the file system has no write modes", null));
  }

  /** Moves a folder's content into another, in one step. */
  default CompletionStage<FolderMerge.Outcome> merge(FolderMerge merge) {
    return CompletableFuture.failedStage(
        new JobFilesException(true, merge.to() + ": the file system has no write modes", null));
  }

  /** Makes a folder and those above it: the output of a map-only job that has no input. */
  default CompletionStage<Done> makeFolder(String path) {
    return CompletableFuture.failedStage(
        new JobFilesException(true, path + ": the file system has no empty folders", null));
  }

  /** Deletes a file, or a folder with all that is in it; what is not there is fine. */
  CompletionStage<Done> delete(String path);

  /**
   * Lets a job's or chain's own folder count towards the quotas of its output, if that has any. The
   * work then fails as soon as it has written too much.
   */
  default CompletionStage<Done> chargeTo(String output, String folder) {
    return CompletableFuture.completedFuture(Done.getInstance());
  }

  /** The names of what is in a folder; none if it is not there. */
  CompletionStage<List<String>> names(String folder);

  /**
   * The time of day, in milliseconds, of the newest file or folder in a folder, or of the folder if
   * it is empty. None if it is not there, or the file system has no times.
   */
  default CompletionStage<OptionalLong> lastChange(String folder) {
    return CompletableFuture.completedFuture(OptionalLong.empty());
  }
}
