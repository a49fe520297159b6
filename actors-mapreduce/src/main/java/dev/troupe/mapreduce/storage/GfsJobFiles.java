package dev.troupe.mapreduce.storage;

import static dev.troupe.mapreduce.storage.GfsFailures.isMissing;
import static dev.troupe.mapreduce.storage.GfsFailures.orIfMissing;
import static dev.troupe.mapreduce.storage.GfsFailures.translated;

import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.gfs.rights.ConfinedGfs;
import dev.troupe.gfs.rights.FileIds;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.owner.OwnerRights;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.SplitCut;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.FileWalk;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.input.InputKinds;
import dev.troupe.mapreduce.task.input.Inputs;
import dev.troupe.mapreduce.task.input.RecordLines;
import dev.troupe.mapreduce.task.input.TableInput;
import dev.troupe.mapreduce.task.table.RangeCut;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Users;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.FileIO;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;

/** Jobs read from GFS and write to it. */
public final class GfsJobFiles implements JobFiles {

  private static final int PIECE = 256 << 10;

  private static final Duration PROGRESS_EVERY = Duration.ofMillis(200);

  /** How many files are asked about, or read, at once. */
  private static final int AT_ONCE = 16;

  private static final int RECENT_IDS = 1 << 14;

  private final Gfs gfs;
  private final GfsSplits splits;
  private final ActorSystem<?> system;

  public GfsJobFiles(Gfs gfs, ActorSystem<?> system) {
    this.gfs = gfs;
    this.splits = new GfsSplits(gfs);
    this.system = system;
  }

  public ShortCircuit shortCircuit(LocalDisk disk) {
    return new ShortCircuit(gfs, system, disk);
  }

  @Override
  public Optional<Login> owner(String job) {
    return JobOwner.of(job).map(id -> Users.get(system).named(id));
  }

  @Override
  public JobFiles forJob(String job) {
    return owner(job).map(user -> confined(user, Optional.of(job), FileIds.TRUSTED)).orElse(this);
  }

  @Override
  public JobFiles forCodeOf(String job) {
    return owner(job)
        .map(user -> confined(user, Optional.empty(), FileIds.recent(RECENT_IDS)))
        .orElse(this);
  }

  private JobFiles confined(Login user, Optional<String> job, FileIds ids) {
    return new GfsJobFiles(new ConfinedGfs(gfs, new OwnerRights(user, job), ids), system);
  }

  // ---- what there is

  @Override
  public CompletionStage<List<InputFile>> inputs(List<String> paths) {
    return listing(paths).thenApply(InputFile::allOf);
  }

  @Override
  public CompletionStage<InputListing> listing(List<String> paths) {
    return translated(
        GfsTree.watch(gfs, paths)
            .atOneMoment(() -> FileWalk.inputs(new GfsTree(gfs), paths))
            .thenCompose(
                found ->
                    Source.from(found.files())
                        .mapAsync(AT_ONCE, this::withLength)
                        .runWith(Sink.seq(), system)
                        .thenApply(found::withFiles)));
  }

  /** The master does not know how long the last chunk of a file of records is. */
  private CompletionStage<FileTree.Entry> withLength(FileTree.Entry file) {
    if (file.kind() == FileTree.Kind.PLAIN) {
      return CompletableFuture.completedFuture(file);
    }
    return gfs.statById(file.path(), file.fileId())
        .thenCompose(gfs::committedLength)
        .thenApply(
            length ->
                new FileTree.Entry(
                    file.path(),
                    file.kind(),
                    length,
                    file.chunkBytes(),
                    file.fileId(),
                    file.modifiedMillis()));
  }

  @Override
  public CompletionStage<Split> pin(String path) {
    return translated(
        gfs.stat(path)
            .thenApply(file -> FileList.whole(path, file.length()).withFileId(file.fileId())));
  }

  @Override
  public CompletionStage<Map<String, List<FileChunk>>> chunks(Collection<String> paths) {
    return translated(
        Source.from(paths)
            .filterNot(FileList::isList)
            .mapAsync(
                AT_ONCE,
                path -> gfs.locationsPrimaryFirst(path).thenApply(all -> Pair.create(path, all)))
            .runFold(
                (Map<String, List<FileChunk>>) new TreeMap<String, List<FileChunk>>(),
                (all, file) -> {
                  all.put(file.first(), file.second());
                  return all;
                },
                system));
  }

  @Override
  public CompletionStage<Boolean> exists(String path) {
    return translated(orIfMissing(gfs.stat(path).thenApply(file -> true), () -> false));
  }

  @Override
  public CompletionStage<List<String>> names(String folder) {
    return translated(
        orIfMissing(
            gfs.list(folder)
                .thenApply(
                    files ->
                        files.stream()
                            .map(file -> file.path().substring(file.path().lastIndexOf('/') + 1))
                            .toList()),
            List::of));
  }

  @Override
  public CompletionStage<OptionalLong> lastChange(String folder) {
    return translated(
        orIfMissing(
            gfs.list(folder)
                .thenCompose(
                    files ->
                        files.isEmpty()
                            ? gfs.stat(folder).thenApply(List::of)
                            : CompletableFuture.completedFuture(files))
                .thenApply(files -> files.stream().mapToLong(FileStatus::modifiedMillis).max()),
            OptionalLong::empty));
  }

  // ---- bytes

  @Override
  public CompletionStage<byte[]> head(String path, int bytes) {
    return translated(read(path, 0, bytes).thenApply(ByteString::toArray));
  }

  @Override
  public CompletionStage<byte[]> head(Split split, int bytes) {
    return translated(whole(splits.read(split, 0, bytes)).thenApply(ByteString::toArray));
  }

  @Override
  public CompletionStage<byte[]> read(Split bytes) {
    return translated(
        splits
            .stat(bytes)
            .thenCompose(file -> gfs.readAt(file, bytes.start(), Math.toIntExact(bytes.length())))
            .thenApply(ByteString::toArray));
  }

  @Override
  public CompletionStage<byte[]> head(JobSpec job, Split split) {
    CompletionStage<byte[]> head = JobFiles.super.head(job, split);
    if (FileList.isList(split) || !InputKinds.readsStreams(job)) {
      return head;
    }
    // GFS does not give out the raw bytes of a file of records.
    return head.exceptionallyCompose(
        failure ->
            translated(splits.stat(split))
                .thenCompose(
                    file ->
                        file.kind() == FileKind.RECORDS
                            ? CompletableFuture.completedStage(RecordLines.head())
                            : CompletableFuture.failedStage(failure)));
  }

  private CompletionStage<ByteString> read(String path, long offset, long length) {
    return whole(gfs.read(path, offset, length));
  }

  private CompletionStage<ByteString> whole(Source<ByteString, NotUsed> bytes) {
    return bytes.runFold(ByteString.emptyByteString(), ByteString::concat, system);
  }

  @Override
  public CompletionStage<Done> fetch(
      JobSpec job, Split split, byte[] head, Path to, LongConsumer progress) {
    if (FileList.isList(split)) {
      return toFile(bundle(split, progress), to);
    }
    AtomicLong come = new AtomicLong();
    return toFile(
        (job.input() == InputKind.RECORDS ? records(split) : cut(job, split, head))
            .map(
                bytes -> {
                  progress.accept(come.addAndGet(bytes.size()));
                  return bytes;
                }),
        to);
  }

  /**
   * The files of a range of a {@link FileList}. Short ones are read into memory, several at once,
   * because their time goes into waiting; longer ones are streamed in their place.
   */
  private Source<ByteString, NotUsed> bundle(Split list, LongConsumer progress) {
    return Source.completionStage(
            read(FileList.pathOf(list), list.start(), FileList.lengthWithIds(list)))
        .map(range -> FileList.filesWithIds(list, range.toArray()))
        .flatMapConcat(
            files -> {
              double all = files.stream().mapToLong(file -> file.length() + 1).sum();
              AtomicLong come = new AtomicLong();
              return Source.from(files)
                  .mapAsync(AT_ONCE, this::bundled)
                  .flatMapConcat(bytes -> bytes)
                  .groupedWeightedWithin(PIECE, bytes -> (long) bytes.size(), PROGRESS_EVERY)
                  .map(
                      parts -> {
                        ByteString joined = joined(parts);
                        double part = Math.min(1, come.addAndGet(joined.length()) / all);
                        progress.accept((long) (part * list.length()));
                        return joined;
                      });
            });
  }

  private CompletionStage<Source<ByteString, NotUsed>> bundled(Split file) {
    if (file.length() <= PIECE) {
      return whole(splits.read(file, 0, file.length()))
          .thenApply(
              bytes ->
                  Source.single(
                      ByteString.fromArrayUnsafe(FileList.bundled(file, bytes.toArray()))));
    }
    return CompletableFuture.completedFuture(
        splits
            .read(file, 0, file.length())
            .filter(ByteString::nonEmpty)
            .map(
                bytes ->
                    ByteString.fromArrayUnsafe(FileList.blockHeader(bytes.size())).concat(bytes))
            .intersperse(
                ByteString.fromArrayUnsafe(FileList.entry(file)),
                ByteString.emptyByteString(),
                ByteString.fromArrayUnsafe(FileList.blockHeader(0))));
  }

  /** The record that begins last may reach far beyond the split; mostly it does not. */
  private Source<ByteString, NotUsed> cut(JobSpec job, Split split, byte[] head) {
    if (RecordLines.isHead(head)) {
      return lines(job, split, head);
    }
    Optional<RangeCut> ranges = TableInput.ranges(job, split, head);
    if (ranges.isPresent()) {
      return splits.ranges(split, ranges.get());
    }
    SplitCut cut = Inputs.cut(job, split, head);
    return cut.isComplete() ? Source.empty() : splits.taken(split, cut, cut.from());
  }

  /** The records of the chunks that begin in the split. */
  private Source<ByteString, NotUsed> lines(JobSpec job, Split split, byte[] head) {
    boolean whole = InputKinds.readsFromStart(job, head);
    if (whole && split.start() > 0) {
      return Source.empty();
    }
    long end = whole ? split.fileLength() : split.end();
    RecordLines lines = new RecordLines(job);
    return Source.completionStage(splits.stat(split))
        .mapConcat(
            file ->
                IntStream.rangeClosed(0, (int) ((end - 1) / file.chunkSize()))
                    .filter(chunk -> (long) chunk * file.chunkSize() >= split.start())
                    .boxed()
                    .toList())
        .flatMapConcat(chunk -> splits.records(split, chunk))
        .map(record -> ByteString.fromArrayUnsafe(lines.line(record.toArray())))
        .groupedWeighted(PIECE, line -> (long) line.size())
        .map(GfsJobFiles::joined);
  }

  private static ByteString joined(List<ByteString> parts) {
    ByteStringBuilder joined = ByteString.createBuilder();
    parts.forEach(joined::append);
    return joined.result().compact();
  }

  /** Each with its length before it; no record is in two chunks. */
  private Source<ByteString, NotUsed> records(Split split) {
    return Source.completionStage(splits.stat(split))
        .flatMapConcat(
            file ->
                Source.range(
                    (int) (split.start() / file.chunkSize()),
                    (int) ((split.end() - 1) / file.chunkSize())))
        .flatMapConcat(chunk -> splits.records(split, chunk))
        .map(
            record ->
                ByteString.fromArrayUnsafe(
                        ByteBuffer.allocate(Integer.BYTES).putInt(record.size()).array())
                    .concat(record));
  }

  @Override
  public CompletionStage<Done> fetch(String path, Path to) {
    return toFile(gfs.read(path), to);
  }

  @Override
  public CompletionStage<Done> fetch(Split file, Path to) {
    return toFile(splits.read(file, 0, Long.MAX_VALUE), to);
  }

  CompletionStage<Done> toFile(Source<ByteString, NotUsed> bytes, Path to) {
    return translated(LocalDisk.write(bytes, to, system));
  }

  @Override
  public CompletionStage<Done> save(Path from, String path, LongConsumer progress) {
    AtomicLong gone = new AtomicLong();
    return translated(
        FileIO.fromPath(from, PIECE)
            .map(
                bytes -> {
                  progress.accept(gone.addAndGet(bytes.size()));
                  return bytes;
                })
            .toMat(gfs.write(path, WriteOptions.replace()), Keep.right())
            .run(system)
            .thenApply(file -> Done.getInstance()));
  }

  @Override
  public boolean knowsLists() {
    return true;
  }

  @Override
  public CompletionStage<Done> write(String path, byte[] bytes) {
    return translated(
        Source.single(ByteString.fromArrayUnsafe(bytes))
            .runWith(gfs.write(path, WriteOptions.replace()), system)
            .thenApply(file -> Done.getInstance()));
  }

  // ---- names

  @Override
  public CompletionStage<Done> move(String from, String to, boolean overwrite) {
    CompletionStage<Done> moved =
        gfs.mkdirs(to.substring(0, Math.max(1, to.lastIndexOf('/'))))
            .thenCompose(done -> gfs.rename(from, to, overwrite));
    return translated(
        moved
            .handle(
                (done, failure) ->
                    failure == null || !isMissing(failure) ? moved : doneBefore(from, to))
            .thenCompose(result -> result));
  }

  private CompletionStage<Done> doneBefore(String from, String to) {
    return gfs.stat(to)
        .thenCombine(
            exists(from),
            (file, left) -> {
              if (left) {
                throw new GfsException(Refusal.NOT_YET, from, "came back while it was moved");
              }
              return Done.getInstance();
            });
  }

  @Override
  public CompletionStage<FolderVersion> version(String folder) {
    return translated(
        orIfMissing(
            gfs.stat(folder)
                .thenCombine(
                    gfs.contentSummary(folder),
                    (it, all) -> new FolderVersion(it.modifiedMillis(), all.files(), all.length())),
            () -> FolderVersion.ABSENT));
  }

  @Override
  public CompletionStage<FolderMerge.Outcome> merge(FolderMerge merge) {
    return translated(gfs.merge(merge));
  }

  @Override
  public CompletionStage<Done> makeFolder(String path) {
    return translated(gfs.mkdirs(path).thenApply(made -> Done.getInstance()));
  }

  @Override
  public CompletionStage<Done> delete(String path) {
    return translated(orIfMissing(gfs.deleteForGood(path, true), Done::getInstance));
  }

  @Override
  public CompletionStage<Done> chargeTo(String output, String folder) {
    return translated(
        gfs.quotas(output)
            .thenCompose(
                quotas ->
                    quotas.isEmpty()
                        ? CompletableFuture.completedFuture(Done.getInstance())
                        : gfs.makeStagingFolder(folder, output)));
  }
}
