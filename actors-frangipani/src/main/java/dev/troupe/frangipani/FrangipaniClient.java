package dev.troupe.frangipani;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.petal.Hints;
import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.Snapshot;
import dev.troupe.frangipani.petal.Usage;
import dev.troupe.frangipani.rescue.Rescue;
import dev.troupe.frangipani.rescue.RescueFolder;
import dev.troupe.frangipani.workstation.Call;
import dev.troupe.frangipani.workstation.Confinement;
import dev.troupe.frangipani.workstation.FileRules;
import dev.troupe.frangipani.workstation.Lookup;
import dev.troupe.frangipani.workstation.Mount;
import dev.troupe.frangipani.workstation.NameRules;
import dev.troupe.frangipani.workstation.Operation;
import dev.troupe.frangipani.workstation.Ownership;
import dev.troupe.frangipani.workstation.SnapshotCalls;
import dev.troupe.frangipani.workstation.Transaction;
import dev.troupe.frangipani.workstation.Workstation;
import dev.troupe.net.Failures;
import dev.troupe.net.NodeWorld;
import dev.troupe.net.users.Login;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A workstation, for any thread. Each call is atomic and linearizable across all workstations. It
 * ends within {@code time-limit}, or fails with a {@link FrangipaniException}. A change outlives a
 * crash of this workstation once it was synced or another workstation has seen it, and else soon
 * after its file is closed or {@code write-behind} has passed.
 *
 * <p>Paths begin at the root, and one that ends in a slash names only a directory. A buffer belongs
 * to the workstation until its call has ended. Stages complete in the workstation's actor, so what
 * follows them must not block.
 */
public final class FrangipaniClient {
  /** One read or write moves no more. */
  public static final int MOST_BYTES = FileRules.MAX_BYTES;

  private static final Logger LOG = LoggerFactory.getLogger(Workstation.class);
  private static final String DISPATCHER = "troupe.frangipani.workstation.dispatcher";

  private final ActorSystem<?> system;
  private final FrangipaniSettings settings;
  private final NodeWorld world;
  private final Hints hints;
  private final boolean readOnly;
  private final ActorRef<Workstation.Command> workstation;
  private final Map<Long, CompletableFuture<?>> underWay;
  private final AtomicLong calls;
  private final CompletableFuture<FrangipaniException> stopped;
  private final Confinement confinement;
  private volatile boolean privileged;

  private FrangipaniClient(
      ActorSystem<?> system,
      FrangipaniSettings settings,
      NodeWorld world,
      Hints hints,
      Optional<String> snapshot,
      Rescue rescue) {
    this.system = system;
    this.settings = settings;
    this.world = world;
    this.hints = hints;
    readOnly = snapshot.isPresent();
    underWay = new ConcurrentHashMap<>();
    calls = new AtomicLong();
    stopped = new CompletableFuture<>();
    confinement = null;
    workstation =
        system.systemActorOf(
            Workstation.create(settings, world, hints, snapshot, rescue, this::onStop),
            "frangipani-" + Long.toHexString(world.random().nextLong()),
            DispatcherSelector.fromConfig(DISPATCHER));
  }

  private FrangipaniClient(FrangipaniClient shared, Confinement confinement) {
    system = shared.system;
    settings = shared.settings;
    world = shared.world;
    hints = shared.hints;
    readOnly = shared.readOnly;
    workstation = shared.workstation;
    underWay = shared.underWay;
    calls = shared.calls;
    stopped = shared.stopped;
    this.confinement = confinement;
  }

  /**
   * Starts a workstation. Calls may come at once, and wait for its lease.
   *
   * @param world one of its nodes that has a Petal server is enough
   */
  public static FrangipaniClient mount(ActorSystem<?> system, NodeWorld world) {
    return mount(system, FrangipaniSettings.of(system.settings().config()), world);
  }

  /** With other settings than the system's. */
  public static FrangipaniClient mount(
      ActorSystem<?> system, FrangipaniSettings settings, NodeWorld world) {
    return mount(system, settings, world, Hints.NONE);
  }

  /** On a member of a cluster, which tells it on whom to call. */
  @InternalApi
  public static FrangipaniClient mount(
      ActorSystem<?> system, FrangipaniSettings settings, NodeWorld world, Hints hints) {
    String folder = settings.workstation().rescueFolder();
    return mount(
        system, settings, world, hints, new RescueFolder(system, folder, LOG::warn, saved -> {}));
  }

  /** With another place for the changes that it cannot keep. */
  @InternalApi
  public static FrangipaniClient mount(
      ActorSystem<?> system,
      FrangipaniSettings settings,
      NodeWorld world,
      Hints hints,
      Rescue rescue) {
    return new FrangipaniClient(system, settings, world, hints, Optional.empty(), rescue);
  }

  /** Starts a workstation that reads a snapshot. */
  public static FrangipaniClient mountSnapshot(
      ActorSystem<?> system, FrangipaniSettings settings, NodeWorld world, String name) {
    return new FrangipaniClient(
        system, settings, world, Hints.NONE, Optional.of(name), Rescue.NONE);
  }

  /** Starts another workstation, which reads a snapshot of this disk. */
  public FrangipaniClient mountSnapshot(String name) {
    return new FrangipaniClient(system, settings, world, hints, Optional.of(name), Rescue.NONE);
  }

  /**
   * The same workstation for a server's client: its paths and open files obey the user's rights.
   */
  @InternalApi
  public FrangipaniClient confinedTo(Login user) {
    return new FrangipaniClient(this, new Confinement(user, Ownership.of(user)));
  }

  /** For backups. It grants nothing new, since each workstation may change every permission. */
  @InternalApi
  public void ignorePermissions() {
    privileged = true;
  }

  /**
   * Makes a call and waits for it, also through an interrupt. What the cache can answer runs on
   * this thread.
   *
   * @param call makes one call, and does not wait
   */
  public <T> T await(Function<FrangipaniClient, CompletionStage<T>> call) {
    CompletableFuture<T> result = CallerRuns.lending(() -> call.apply(this)).toCompletableFuture();
    // join() would fill in a stack trace for each file that is not there.
    Throwable failure =
        result.isDone() && !result.isCompletedExceptionally()
            ? null
            : result.handle((value, thrown) -> thrown).join();
    if (Failures.cause(failure) instanceof FrangipaniException refusal) {
      throw refusal;
    }
    return result.join();
  }

  /** False once the workstation has stopped: after an unmount, or a failure of its actor. */
  public boolean isMounted() {
    return !stopped.isDone();
  }

  public boolean isReadOnly() {
    return readOnly;
  }

  public CompletionStage<FileStatus> stat(String path, boolean followLink) {
    return run(path, tx -> tx.status(Lookup.ofFile(tx, path, followLink, Mode.SHARED).existing()));
  }

  public CompletionStage<FileStatus> stat(OpenFile file) {
    return run(file.path, tx -> tx.status(tx.inode(file, Mode.SHARED)));
  }

  public CompletionStage<Void> setAttributes(
      String path, boolean followLink, Attributes attributes) {
    Objects.requireNonNull(attributes);
    return change(
        path,
        tx ->
            NameRules.set(
                tx, Lookup.ofFile(tx, path, followLink, Mode.EXCLUSIVE).existing(), attributes));
  }

  public CompletionStage<Void> setAttributes(OpenFile file, Attributes attributes) {
    Objects.requireNonNull(attributes);
    return change(file.path, tx -> NameRules.set(tx, tx.inode(file, Mode.EXCLUSIVE), attributes));
  }

  /** The first page has the cursor 0. Each page is of the directory that has the path then. */
  public CompletionStage<Listing> list(String path, long cursor) {
    return run(path, tx -> NameRules.list(tx, NameRules.openDirectory(tx, path), cursor));
  }

  /** For a listing that stays with its directory through a rename. */
  public CompletionStage<DirectoryHandle> openDirectory(String path) {
    return run(path, tx -> NameRules.openDirectory(tx, path));
  }

  /** The first page has the cursor 0. */
  public CompletionStage<Listing> list(DirectoryHandle directory, long cursor) {
    return run(directory.path, tx -> NameRules.list(tx, directory, cursor));
  }

  /** Of an entry that a listing has shown. It does not follow a link. */
  public CompletionStage<FileStatus> stat(DirectoryHandle directory, String name) {
    Objects.requireNonNull(name);
    return run(directory.path, tx -> NameRules.stat(tx, directory, name));
  }

  public CompletionStage<Void> mkdir(String path, int mode) {
    return change(path, tx -> NameRules.mkdir(tx, path, mode));
  }

  public CompletionStage<Void> symlink(String path, String target) {
    Objects.requireNonNull(target);
    return change(path, tx -> NameRules.symlink(tx, path, target));
  }

  public CompletionStage<String> readLink(String path) {
    return run(path, tx -> NameRules.readLink(tx, path));
  }

  /** Gives an existing file one more name. */
  public CompletionStage<Void> link(String path, String existing) {
    Objects.requireNonNull(existing);
    return change(path, tx -> NameRules.link(tx, path, existing));
  }

  /**
   * A file, a link or an empty directory. Those who have the file open, on any workstation, keep
   * it.
   */
  public CompletionStage<Void> delete(String path) {
    return change(path, tx -> NameRules.delete(tx, path));
  }

  /**
   * With {@code replace} a file may take the place of a file, and a directory that of an empty one.
   */
  public CompletionStage<Void> rename(String from, String to, boolean replace) {
    Objects.requireNonNull(to);
    return change(from, tx -> NameRules.rename(tx, from, to, replace));
  }

  /**
   * {@code mode} is for a new file. A directory can be opened, without {@code WRITE}, to be synced.
   */
  public CompletionStage<OpenFile> open(String path, Set<OpenFlag> flags, int mode) {
    Set<OpenFlag> own = EnumSet.noneOf(OpenFlag.class);
    own.addAll(flags);
    return run(path, tx -> FileRules.open(tx, path, own, mode));
  }

  /** Opens a file whose calls fail once any change of this workstation has been lost. */
  @InternalApi
  public CompletionStage<OpenFile> openWitness() {
    return run(
        "/",
        tx -> {
          OpenFile root = FileRules.open(tx, "/", Set.of(), 0);
          root.isWitness = true;
          return root;
        });
  }

  /** How many bytes it has put into the buffer; -1 at the end of the file. */
  public CompletionStage<Integer> read(OpenFile file, long position, ByteBuffer into) {
    if (into.isReadOnly()) {
      throw new IllegalArgumentException("the buffer is read-only");
    }
    return run(file.path, tx -> FileRules.read(tx, file, position, into));
  }

  /** Takes up to {@link #MOST_BYTES} from the buffer, and tells where they end in the file. */
  public CompletionStage<Long> write(OpenFile file, long position, ByteBuffer source) {
    Objects.requireNonNull(source);
    return run(file.path, tx -> FileRules.write(tx, file, position, source));
  }

  /** As {@link #write}, at the end of the file. */
  public CompletionStage<Long> append(OpenFile file, ByteBuffer source) {
    Objects.requireNonNull(source);
    return run(file.path, tx -> FileRules.append(tx, file, source));
  }

  /** Shortens the file; with {@code mayGrow} it also extends it by a hole. */
  public CompletionStage<Void> truncate(OpenFile file, long size, boolean mayGrow) {
    return change(file.path, tx -> FileRules.resize(tx, file, size, mayGrow));
  }

  /**
   * An advisory lock on the bytes before {@code to}, until the file is closed or the lease is over.
   */
  public CompletionStage<Boolean> tryLock(OpenFile file, long from, long to, boolean shared) {
    return run(file.path, tx -> FileRules.tryLock(tx, file, from, to, shared));
  }

  /** Ends this open file's advisory locks within the range. */
  public CompletionStage<Void> unlock(OpenFile file, long from, long to) {
    return change(file.path, tx -> FileRules.unlock(tx, file, from, to));
  }

  /**
   * Begins to write the file back, and waits for that with {@code sync-close}. It fails for a file
   * that is open for writing and has not outlived a lost lease.
   */
  public CompletionStage<Void> close(OpenFile file) {
    return submit(file.path, Integer.MAX_VALUE, (mount, call) -> mount.close(file, call));
  }

  /**
   * Makes the file durable, with its names. It fails once if changes of it were lost with a lease.
   */
  public CompletionStage<Void> sync(OpenFile file) {
    return call(file.path, (mount, call) -> mount.sync(call, Optional.of(file)));
  }

  /** Makes all changes durable. It fails once if some were lost with a lease. */
  public CompletionStage<Void> sync() {
    return call("sync", (mount, call) -> mount.sync(call, Optional.empty()));
  }

  public CompletionStage<Usage> usage() {
    return call(
        "usage", (mount, call) -> mount.whenUsable(call, () -> mount.petal.usage(call::succeed)));
  }

  /** Petal's servers, partitions and snapshots. */
  @InternalApi
  public CompletionStage<PetalMap> map() {
    return withLatestMap("map", (mount, call) -> call.succeed(mount.petal.map()));
  }

  /**
   * Syncs, and keeps the disk as it is then. What other workstations have not written yet is not in
   * it.
   */
  public CompletionStage<Snapshot> snapshot(String name) {
    long nonce = world.random().nextLong();
    return this.<Void>call(name, Mount::flush)
        .thenCompose(
            synced -> withLatestMap(name, (mount, call) -> SnapshotCalls.take(mount, call, nonce)));
  }

  public CompletionStage<Void> deleteSnapshot(String name) {
    return withLatestMap(name, SnapshotCalls::delete);
  }

  public CompletionStage<WorkstationStatus> status() {
    return call("status", (mount, call) -> call.succeed(mount.status()));
  }

  /**
   * Writes all changes, and gives up the lease. It fails if changes were lost that no sync has told
   * of.
   */
  public CompletionStage<Void> unmount() {
    workstation.tell(Workstation.Unmount.INSTANCE);
    return stopped.thenCompose(
        end ->
            end.reason() == Reason.LEASE_LOST
                ? CompletableFuture.failedFuture(end)
                : CompletableFuture.completedFuture(null));
  }

  private <T> CompletionStage<T> withLatestMap(String subject, BiConsumer<Mount, Call<T>> work) {
    return call(
        subject,
        (mount, call) ->
            mount.whenUsable(call, () -> mount.petal.usage(answered -> work.accept(mount, call))));
  }

  Executor executor() {
    return system.executionContext();
  }

  @InternalApi
  public CompletionStage<Void> change(String subject, Consumer<Transaction> work) {
    return run(subject, Operation.of(work));
  }

  @InternalApi
  public <T> CompletionStage<T> run(String subject, Operation<T> operation) {
    Operation<T> work =
        privileged
            ? tx -> operation.run(tx.privileged())
            : confinement == null ? operation : tx -> operation.run(tx.confined(confinement));
    return call(subject, work::execute);
  }

  @InternalApi
  public <T> CompletionStage<T> call(String subject, BiConsumer<Mount, Call<T>> work) {
    return submit(subject, settings.workstation().maxCalls(), work);
  }

  private <T> CompletionStage<T> submit(String subject, int max, BiConsumer<Mount, Call<T>> work) {
    Objects.requireNonNull(subject);
    if (underWay.size() >= max) {
      return CompletableFuture.failedFuture(Reason.OVERLOADED.at(subject));
    }
    return submit(subject, work, new CompletableFuture<>());
  }

  /**
   * Completes the caller's own future. Callbacks attached to it beforehand run on the workstation's
   * actor, before it takes its next message.
   */
  @InternalApi
  public <T> CompletionStage<T> submit(
      String subject, BiConsumer<Mount, Call<T>> work, CompletableFuture<T> result) {
    Long number = calls.incrementAndGet();
    underWay.put(number, result);
    if (stopped.isDone()) {
      onStop(stopped.join());
      return result;
    }
    workstation.tell(
        new Call<>(
            subject,
            work,
            (value, failure) -> {
              underWay.remove(number);
              if (failure == null) {
                result.complete(value);
              } else {
                result.completeExceptionally(failure);
              }
            }));
    return result;
  }

  /** Also ends the calls that were still in the mailbox. */
  private void onStop(FrangipaniException end) {
    stopped.complete(end);
    underWay.forEach(
        (number, result) -> {
          underWay.remove(number);
          result.completeExceptionally(end);
        });
  }
}
