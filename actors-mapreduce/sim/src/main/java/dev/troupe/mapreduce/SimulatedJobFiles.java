package dev.troupe.mapreduce;

import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.CommitWatch;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.SplitCut;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.FileWalk;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.input.Inputs;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Users;
import dev.troupe.testkit.sim.Sim;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.commons.io.function.IOSupplier;
import org.apache.pekko.Done;

/**
 * One incarnation of a node as a client of the shared file system. A request takes effect there
 * whether or not the node lives on; one that fails may have taken effect, or not.
 *
 * @param random of this incarnation
 * @param node runs what completes
 * @param io runs what uses the local disk
 */
record SimulatedJobFiles(
    Sim sim,
    FileStore store,
    FileTrouble trouble,
    RandomGenerator random,
    Executor node,
    Executor io,
    WorkerDisk disk,
    Users users)
    implements JobFiles {

  /** In a cluster without users. */
  SimulatedJobFiles(
      Sim sim,
      FileStore store,
      FileTrouble trouble,
      RandomGenerator random,
      Executor node,
      Executor io,
      WorkerDisk disk) {
    this(sim, store, trouble, random, node, io, disk, new Users());
  }

  @Override
  public Optional<Login> owner(String job) {
    return JobOwner.of(job).map(users::named);
  }

  private <T> CompletionStage<T> ask(Supplier<T> request) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    boolean fails = trouble.strikes(random);
    boolean arrives = !fails || random.nextBoolean();
    var back = trouble.way(random);
    sim.schedule(
        trouble.way(random),
        () -> {
          Runnable outcome = arrives ? outcome(request, answer) : () -> {};
          sim.schedule(back, () -> node.execute(fails ? () -> fail(answer) : outcome));
        });
    return answer;
  }

  private static <T> Runnable outcome(Supplier<T> request, CompletableFuture<T> answer) {
    try {
      T value = request.get();
      return () -> answer.complete(value);
    } catch (JobFilesException refused) {
      return () -> answer.completeExceptionally(refused);
    }
  }

  private static void fail(CompletableFuture<?> answer) {
    answer.completeExceptionally(
        new JobFilesException(false, "the simulated file system does not answer", null));
  }

  private CompletionStage<Done> act(Runnable request) {
    return ask(
        () -> {
          request.run();
          return Done.getInstance();
        });
  }

  private static <T> T local(IOSupplier<T> use) {
    try {
      return use.get();
    } catch (IOException e) {
      throw new JobFilesException(false, "the local disk: " + e, e);
    }
  }

  @Override
  public CompletionStage<List<InputFile>> inputs(List<String> paths) {
    return listing(paths).thenApply(InputFile::allOf);
  }

  @Override
  public CompletionStage<InputListing> listing(List<String> paths) {
    return paths.stream().anyMatch(path -> path.startsWith(TableRun.TABLE))
        ? CommitWatch.of(this, paths).atOneMoment(() -> FileWalk.inputs(new InSteps(this), paths))
        : ask(() -> store.listing(paths));
  }

  /** Asks for each folder by itself, as GFS does, so that commits come in between. */
  private record InSteps(SimulatedJobFiles files) implements FileTree {
    @Override
    public CompletionStage<Optional<Entry>> stat(String path) {
      return files.ask(() -> files.store.stat(path)).thenCompose(entry -> entry);
    }

    @Override
    public CompletionStage<List<Entry>> list(String path) {
      return files.ask(() -> files.store.list(path)).thenCompose(entries -> entries);
    }
  }

  @Override
  public CompletionStage<FolderVersion> version(String folder) {
    return ask(() -> store.version(folder));
  }

  @Override
  public CompletionStage<FolderMerge.Outcome> merge(FolderMerge merge) {
    return ask(() -> store.merge(merge));
  }

  @Override
  public CompletionStage<byte[]> read(Split bytes) {
    return ask(
        () -> Arrays.copyOfRange(store.read(bytes.path()), (int) bytes.start(), (int) bytes.end()));
  }

  @Override
  public boolean knowsLists() {
    return true;
  }

  @Override
  public CompletionStage<Done> write(String path, byte[] bytes) {
    return act(() -> store.put(path, bytes));
  }

  @Override
  public CompletionStage<Map<String, List<FileChunk>>> chunks(Collection<String> paths) {
    return ask(
        () -> {
          Map<String, List<FileChunk>> chunks = new TreeMap<>();
          paths.stream()
              .filter(path -> !FileList.isList(path))
              .forEach(path -> chunks.put(path, store.chunks(path)));
          return chunks;
        });
  }

  @Override
  public CompletionStage<Boolean> exists(String path) {
    return ask(() -> store.exists(path));
  }

  @Override
  public CompletionStage<byte[]> head(String path, int bytes) {
    return ask(() -> Arrays.copyOf(store.read(path), Math.min(bytes, store.read(path).length)));
  }

  @Override
  public CompletionStage<Done> fetch(
      JobSpec job, Split split, byte[] head, Path to, LongConsumer progress) {
    return ask(() -> FileList.isList(split) ? bundle(split) : cut(job, split, head))
        .thenApplyAsync(
            bytes -> {
              progress.accept(bytes.length);
              return write(to, bytes);
            },
            io);
  }

  private byte[] bundle(Split range) {
    byte[] list = store.read(FileList.pathOf(range));
    ByteArrayOutputStream bundle = new ByteArrayOutputStream();
    FileList.files(Arrays.copyOfRange(list, (int) range.start(), (int) range.end()))
        .forEach(file -> bundle.writeBytes(FileList.bundled(file, store.read(file.path()))));
    return bundle.toByteArray();
  }

  private byte[] cut(JobSpec job, Split split, byte[] head) {
    byte[] bytes = store.read(split.path());
    SplitCut cut = Inputs.cut(job, split, head);
    ByteArrayOutputStream taken = new ByteArrayOutputStream();
    int at = (int) cut.from();
    while (!cut.isComplete() && at < bytes.length) {
      int piece = Math.min(100, bytes.length - at);
      taken.write(bytes, at, cut.take(bytes, at, piece));
      at += piece;
    }
    return taken.toByteArray();
  }

  private Done write(Path to, byte[] bytes) {
    return local(
        () -> {
          disk.write(to, bytes);
          return Done.getInstance();
        });
  }

  @Override
  public CompletionStage<Done> fetch(String path, Path to) {
    return ask(() -> store.read(path)).thenApplyAsync(bytes -> write(to, bytes), io);
  }

  @Override
  public CompletionStage<Done> save(Path from, String path, LongConsumer progress) {
    return CompletableFuture.supplyAsync(() -> local(() -> Files.readAllBytes(from)), io)
        .thenCompose(
            bytes -> {
              progress.accept(bytes.length);
              return act(() -> store.put(path, bytes));
            });
  }

  @Override
  public CompletionStage<Done> move(String from, String to, boolean overwrite) {
    return act(() -> store.move(from, to, overwrite));
  }

  @Override
  public CompletionStage<Done> makeFolder(String path) {
    return act(
        () -> {
          if (!store.exists(path)) {
            store.put(path + FileStore.FOLDER_MARK, new byte[0]);
          }
        });
  }

  @Override
  public CompletionStage<Done> delete(String path) {
    return act(() -> store.delete(path));
  }

  @Override
  public CompletionStage<List<String>> names(String folder) {
    return ask(() -> store.names(folder));
  }

  @Override
  public CompletionStage<OptionalLong> lastChange(String folder) {
    return ask(() -> store.lastChange(folder));
  }
}
