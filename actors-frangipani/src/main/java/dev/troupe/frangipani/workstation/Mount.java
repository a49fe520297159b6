package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.FrangipaniSettings;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.WorkstationStatus;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.lock.Clerk;
import dev.troupe.frangipani.lock.LockMessage.Step;
import dev.troupe.frangipani.petal.Hints;
import dev.troupe.frangipani.petal.PetalClient;
import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.frangipani.petal.PetalMessage.Outcome;
import dev.troupe.frangipani.rescue.Program;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.NodeWorld;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The locks, cache and open files of a workstation under one lease. */
public abstract sealed class Mount implements Handles, Clerk.Owner
    permits LiveMount, SnapshotMount {
  private static final int MAX_HINTS = 4096;

  private record Condition(BooleanSupplier holds, Runnable then) {}

  final FrangipaniSettings settings;
  final NodeWorld world;
  public final PetalClient petal;
  public final Cache cache;
  public final Clerk clerk;
  final StatAhead statAhead;
  private final Deque<Runnable> ready = new ArrayDeque<>();
  private final Deque<Condition> conditions = new ArrayDeque<>();
  private final Map<Long, Integer> openCounts = new HashMap<>();
  private final Set<Long> onlyRead = new HashSet<>();
  private final Set<OpenFile> openFiles = new LinkedHashSet<>();
  private final Set<Consumer<Mount>> duties = new LinkedHashSet<>();
  private long handles;
  private long ticks;
  private Reason end;

  /** Null unless a kernel uses this workstation. */
  KernelCache kernel;

  Mount(FrangipaniSettings settings, NodeWorld world, Hints hints, Address self) {
    this.settings = settings;
    this.world = world;
    petal = new PetalClient(world, hints, self, this::onRefusal);
    cache = new Cache(this::read, settings.workstation().cache());
    clerk = new Clerk(this, this::toLockServer, settings.workstation().maxLocks());
    statAhead = new StatAhead(this, settings.workstation().maxLocks());
  }

  /** Whether the cache may be trusted now. */
  public abstract boolean isUsable();

  /** For how much longer a usable mount is sure to keep its locks. */
  long trustedNanos() {
    return settings.lock().lease().toNanos();
  }

  /** Past the cache. */
  abstract void read(long block, Consumer<byte[]> then);

  abstract void toLockServer(Step step);

  abstract void onRefusal(Outcome outcome);

  /** Of one open file, or of everything. It tells of lost changes. */
  public void sync(Call<Void> call, Optional<OpenFile> file) {
    flush(call);
  }

  /** Of a folder, or of everything for the root. It tells only of that folder's lost changes. */
  public void syncFolder(Call<Void> call, OpenFile folder, Program by) {
    flush(call);
  }

  /** As a sync of everything, but it tells of no lost changes. */
  public void writeChanges(Call<Void> call) {
    flush(call);
  }

  /** A program closes a file. The call ends as {@code sync-close} says. */
  public void onClose(OpenFile file, Call<Void> call) {
    call.succeed(null);
  }

  /** Waits for the write-back of what is closed. */
  public void afterClosedFiles(Call<?> call, Runnable then) {
    then.run();
  }

  /** Puts all changes in place. */
  public abstract void flush(Call<Void> call);

  /**
   * No call is under way or will come. The mount ends as {@link Reason#CLOSED} if nothing is lost.
   */
  abstract void unmount();

  public abstract WorkstationStatus status();

  void onMessage(KryoMessage message) {
    if (message instanceof PetalMessage ofPetal) {
      petal.onMessage(ofPetal);
    }
  }

  void tick(long now) {
    ticks++;
    petal.tick();
    clerk.trim();
    if (kernel != null) {
      kernel.tick(now);
    }
  }

  /** After each message: does what has become possible, and sends what has gathered. */
  void settle() {
    do {
      while (!ready.isEmpty()) {
        ready.remove().run();
      }
      for (int count = conditions.size(); count > 0; count--) {
        Condition next = conditions.remove();
        when(next.holds(), next.then());
      }
      beforeSending();
    } while (!ready.isEmpty());
    cache.trim();
    petal.send();
  }

  void beforeSending() {}

  /** Runs the work when the caller's stack has unwound, still within this message. */
  final void later(Runnable work) {
    ready.add(work);
  }

  public final void when(BooleanSupplier holds, Runnable then) {
    if (holds.getAsBoolean()) {
      later(then);
    } else {
      conditions.add(new Condition(holds, then));
    }
  }

  public final void whenUsable(Call<?> call, Runnable then) {
    when(
        () -> call.isOver() || isUsable(),
        () -> {
          if (!call.isOver()) {
            then.run();
          }
        });
  }

  /** An operation of the mount's own, without a time limit. */
  public final void inBackground(String subject, Consumer<Transaction> work, Runnable then) {
    Call<Void> call =
        new Call<>(subject, Operation.of(work)::execute, (nothing, failure) -> then.run());
    later(() -> call.begin(this));
  }

  /**
   * Else two workstations that open existing files with {@code CREATE} would take their directory
   * from each other for ever.
   */
  final boolean isLikelyToChange(long lock) {
    return !onlyRead.contains(lock);
  }

  final void onUsed(long lock, boolean changed) {
    if (changed) {
      onlyRead.remove(lock);
    } else if (onlyRead.add(lock) && onlyRead.size() > MAX_HINTS) {
      onlyRead.clear();
    }
  }

  @Override
  public final long nextHandle() {
    return ++handles;
  }

  /** Takes over from the mount whose lease is lost. */
  final void succeed(Mount lost) {
    handles = lost.handles;
    cache.observe(lost.cache.highestVersion());
    lost.openFiles.forEach(this::add);
    lost.openFiles.clear();
    lost.duties.forEach(duty -> duty.accept(this));
  }

  /** The next mount runs the duty if the lease is lost before the returned action has run. */
  public final Runnable leaveToSuccessor(Consumer<Mount> duty) {
    duties.add(duty);
    return () -> duties.remove(duty);
  }

  final void add(OpenFile file) {
    file.mount = this;
    openFiles.add(file);
    onOpened(Layout.inode(file.inode));
  }

  /** The file fails from now on. */
  final void leaveBehind(OpenFile file, Mount lost) {
    file.mount = lost;
    remove(file);
  }

  private void remove(OpenFile file) {
    if (openFiles.remove(file)) {
      onClosed(Layout.inode(file.inode));
    }
  }

  final List<OpenFile> openFiles() {
    return List.copyOf(openFiles);
  }

  final void onOpened(long lock) {
    openCounts.merge(lock, 1, Integer::sum);
  }

  final void onClosed(long lock) {
    if (openCounts.remove(lock, 1)) {
      onLastClose(Layout.inodeOf(lock));
    } else {
      openCounts.computeIfPresent(lock, (same, count) -> count - 1);
    }
  }

  public final void close(OpenFile file, Call<Void> call) {
    Runnable forget =
        () -> {
          remove(file);
          file.closed = true;
          onClose(file, call);
        };
    if (!file.closed && file.writes && !equals(file.mount)) {
      file.closed = true;
      call.fail(Reason.LEASE_LOST);
    } else if (file.hasLocked && equals(file.mount)) {
      inBackground(file.path, tx -> FileRules.unlock(tx, file, 0, Long.MAX_VALUE), forget);
    } else {
      forget.run();
    }
  }

  void onLastClose(long inode) {
    clerk.onClosed(Layout.inode(inode));
  }

  final void closeAll() {
    openCounts.clear();
    openFiles.clear();
  }

  @Override
  public final boolean isOpen(long lock) {
    return openCounts.containsKey(lock);
  }

  @Override
  public boolean isDirty(long lock) {
    return cache.isDirty(lock);
  }

  @Override
  public final boolean isMapped(long lock) {
    return kernel != null && kernel.mappings.isWritable(lock);
  }

  @Override
  public final void unmap(long lock) {
    kernel.mappings.recall(lock);
  }

  @Override
  public final void invalidate(long lock) {
    cache.invalidate(lock);
    if (kernel != null) {
      kernel.invalidate(lock);
    }
  }

  /** Why no call can run now, if that is so. */
  Optional<String> problem() {
    return petal.map().epoch() == 0
        ? Optional.of(
            "no Petal server answers at "
                + world.nodes().get().stream().map(node -> node.host() + ":" + node.port()).toList()
                + "; a new disk waits for troupe.frangipani.petal.least-copies servers")
        : Optional.empty();
  }

  /** Whether Petal has left a request unanswered for a lease. */
  final boolean isPetalSilent() {
    return petal.unansweredTicks() > settings.lock().lease().dividedBy(settings.lock().tick());
  }

  public final long ticks() {
    return ticks;
  }

  final void end(Reason why) {
    end = why;
  }

  /** Null while the mount lasts. */
  final Reason end() {
    return end;
  }
}
