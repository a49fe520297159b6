package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.FrangipaniSettings;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.WorkstationStatus;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.lock.ClerkSession;
import dev.troupe.frangipani.lock.Lease;
import dev.troupe.frangipani.lock.LeaseState;
import dev.troupe.frangipani.lock.LockMessage;
import dev.troupe.frangipani.lock.LockMessage.Grant;
import dev.troupe.frangipani.lock.LockMessage.Recover;
import dev.troupe.frangipani.lock.LockMessage.Release;
import dev.troupe.frangipani.lock.LockMessage.Revoke;
import dev.troupe.frangipani.lock.LockMessage.Roster;
import dev.troupe.frangipani.lock.LockMessage.Step;
import dev.troupe.frangipani.lock.LockServer;
import dev.troupe.frangipani.petal.Hints;
import dev.troupe.frangipani.petal.Leases;
import dev.troupe.frangipani.petal.PetalMessage.Outcome;
import dev.troupe.frangipani.petal.Put;
import dev.troupe.frangipani.rescue.Program;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.NodeWorld;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The shared disk under one lease. */
public final class LiveMount extends Mount implements ClerkSession.Listener {
  /**
   * While Petal has less space than this beyond what is dirty, the workstation asks again and
   * again.
   */
  private static final long LOW_SPACE = 4 << 20;

  final WriteBack writeBack = new WriteBack(this);
  final Unwritten unwritten = new Unwritten(this);
  public final Losses losses;
  private final Orphans orphans = new Orphans(this);
  private final Recovery recovery = new Recovery(this, this::toLockServer);
  private final ClerkSession session;
  private Lease lease;
  private Allocator allocator;
  private Leases roster = Leases.NONE;
  private long reapedNanos;
  private boolean asksForSpace;
  private boolean unmounting;
  private boolean leaving;

  private LeaseState state = LeaseState.ASKING;

  /** Null unless the state is lost or reclaiming. */
  private Reclaim reclaim;

  /** The dirty locks that other workstations wait for. */
  private final Set<Long> awaitedLocks = new HashSet<>();

  private long stuckTicks;

  LiveMount(
      FrangipaniSettings settings, NodeWorld world, Hints hints, Address self, Losses losses) {
    super(settings, world, hints, self);
    this.losses = losses;
    session = new ClerkSession(world, self, this::toAnyLockServer, this);
    reapedNanos = world.clock().monotonicNanos();
  }

  /** Returns the mount that goes on under the next lease. */
  LiveMount successor(Hints hints, Address self) {
    LiveMount next = new LiveMount(settings, world, hints, self, losses);
    next.state = state.onOver();
    next.reclaim = state == LeaseState.SERVING ? new Reclaim(this) : reclaim;
    if (reclaim != null) {
      reclaim.restart();
    }
    next.succeed(this);
    return next;
  }

  void onReclaimed() {
    state = state.onReclaimed();
    reclaim = null;
    writeBackIfDirty();
  }

  /** The mount whose cache has the unwritten changes. */
  LiveMount withChanges() {
    return reclaim == null ? this : reclaim.lost();
  }

  /** The lock server moves with Petal's manager, so a later map tells where it is. */
  private void toAnyLockServer(LockMessage message) {
    petal.sendToMasters(LockServer.NAME, message);
    petal.askForMap();
  }

  @Override
  void onMessage(KryoMessage message) {
    boolean hadMap = petal.map().epoch() > 0;
    super.onMessage(message);
    if (message instanceof LockMessage ofLocks) {
      session.onMessage(ofLocks);
    } else if (!hadMap && petal.map().epoch() > 0) {
      session.tick(); // the map tells where the lock server may be
    }
  }

  @Override
  void tick(long now) {
    super.tick(now);
    if (petal.map().epoch() == 0) {
      return;
    }
    session.tick();
    writeBack.tick(now);
    resignIfStuck();
    if (state == LeaseState.RECLAIMING) {
      reclaim.proceed(this);
    }
    if (!unmounting && now - reapedNanos > settings.lock().lease().toNanos()) {
      reapedNanos = now;
      orphans.reapAll();
    }
    if (!asksForSpace && petal.space() - writeBack.unwrittenBytes() < LOW_SPACE) {
      asksForSpace = true;
      petal.usage(usage -> asksForSpace = false);
      writeBackIfDirty(); // deletions make space only in Petal
    }
  }

  /**
   * A workstation that reaches the lock server but not Petal must not hold the others up for ever.
   */
  private void resignIfStuck() {
    boolean awaited = !awaitedLocks.isEmpty() || !recovery.isIdle();
    stuckTicks = awaited && session.isValid() && petal.map().servesAll() ? stuckTicks + 1 : 0;
    if (Math.min(stuckTicks, petal.unansweredTicks())
        > settings.workstation().timeLimit().dividedBy(settings.lock().tick())) {
      end(Reason.LEASE_LOST);
    }
  }

  @Override
  void beforeSending() {
    writeBack.beginIfDue();
  }

  @Override
  void settle() {
    super.settle();
    session.send();
  }

  @Override
  public void onRenewed(Lease renewed) {
    if (lease == null) {
      lease = renewed;
      petal.writeAs(lease.id());
      allocator = new Allocator(clerk, lease.slot(), settings.workstation().maxLocks());
      state = state.onLeased();
    }
  }

  @Override
  public String notice() {
    return losses.rescue.notice();
  }

  @Override
  public int lostPaths() {
    return losses.rescue.lostPaths();
  }

  long validUntilNanos() {
    return session.validUntilNanos();
  }

  @Override
  public void onNewServer() {
    clerk.report();
  }

  @Override
  public void onStep(Step step) {
    if (step instanceof Recover dead && !leaving) {
      recovery.onRecover(dead);
    } else if (step instanceof Roster latest) {
      roster = latest.leases();
    } else {
      if (step instanceof Revoke revoke && isDirty(revoke.lock())) {
        awaitedLocks.add(revoke.lock());
      } else if (step instanceof Grant grant) {
        cache.takeOver(grant.blocks());
      }
      clerk.onStep(step);
    }
  }

  @Override
  public void onOver() {
    end(unmounting && !losesChanges() ? Reason.CLOSED : Reason.LEASE_LOST);
  }

  @Override
  void onRefusal(Outcome outcome) {
    if (outcome == Outcome.NO_SPACE) {
      writeBack.onNoSpace();
    } else {
      onOver();
    }
  }

  @Override
  public void writeBack(long lock) {
    writeBack.place(lock);
  }

  @Override
  public boolean isDirty(long lock) {
    return cache.isDirty(lock) || writeBack.isUnplaced(lock);
  }

  @Override
  public List<Put> blocksToHandOver(long lock) {
    return cache.blocksOf(lock, session.spaceForBlocks());
  }

  private void writeBackIfDirty() {
    if (cache.dirtyBytes() > 0) {
      writeBack.request();
    }
  }

  @Override
  public void sync(Call<Void> call, Optional<OpenFile> file) {
    if (reclaim != null) {
      beginAfterReclaim(call);
    } else if (file.isPresent()) {
      file.get().requireOpenAt(this);
      syncFile(file.get(), call);
    } else if (losses.rescue.isSaving()) { // the caller will look for the copies next
      when(() -> call.isOver() || !losses.rescue.isSaving(), () -> beginAfterReclaim(call));
    } else if (losses.any()) {
      later(losses::onToldOfAny); // all syncs that have waited hear of it
      call.fail(Reason.LEASE_LOST);
    } else {
      writeBack.sync(call, cache.dirtyBytes() > 0);
    }
  }

  @Override
  public void syncFolder(Call<Void> call, OpenFile folder, Program by) {
    if (reclaim != null) {
      beginAfterReclaim(call);
    } else if (losses.tell(folder, by)) {
      call.fail(Reason.LEASE_LOST);
    } else if (folder.inode == Layout.ROOT) {
      writeBack.sync(call, cache.dirtyBytes() > 0);
    } else {
      syncInode(folder.inode, call);
    }
  }

  @Override
  public void writeChanges(Call<Void> call) {
    if (reclaim != null) {
      beginAfterReclaim(call);
    } else {
      writeBack.sync(call, cache.dirtyBytes() > 0);
    }
  }

  private void beginAfterReclaim(Call<Void> call) {
    whenUsable(call, () -> call.begin(this));
  }

  @Override
  public void onClose(OpenFile file, Call<Void> call) {
    if (!file.writes) {
      call.succeed(null);
    } else if (settings.workstation().syncClose()) {
      when(() -> reclaim == null || call.isOver(), () -> syncFile(file, call));
    } else {
      writeBack.onClose(Layout.inode(file.inode), () -> call.succeed(null));
    }
  }

  private void syncFile(OpenFile file, Call<Void> call) {
    if (call.isOver()) {
      return;
    } else if (losses.tell(file)) {
      call.fail(Reason.LEASE_LOST);
    } else {
      syncInode(file.inode, call);
    }
  }

  private void syncInode(long inode, Call<Void> call) {
    long lock = Layout.inode(inode);
    if (cache.isDirty(lock)) {
      writeBack.sync(call, cache.awaitsWriteBack(lock));
    } else {
      call.succeed(null);
    }
  }

  @Override
  public void afterClosedFiles(Call<?> call, Runnable then) {
    writeBack.afterRequested(call, then);
  }

  @Override
  public void flush(Call<Void> call) {
    if (reclaim != null) {
      beginAfterReclaim(call);
    } else {
      writeBack.sync(call, writeBack.placeAll());
    }
  }

  @Override
  void unmount() {
    if (reclaim != null && hasUnwritten()) {
      when(() -> reclaim == null, this::unmount);
      return;
    }
    unmounting = true;
    closeAll();
    writeBack.placeAll();
    orphans.reapAll();
    when(() -> !orphans.isReaping(), this::leave);
  }

  private void leave() {
    writeBack.placeAll();
    if (!writeBack.isIdle() || !recovery.isIdle()) {
      when(() -> writeBack.isIdle() && recovery.isIdle(), this::leave);
      return;
    }
    leaving = true;
    if (lease == null) {
      session.unmount(true); // in case that one is on its way
      onOver();
    } else if (orphans.all().isEmpty()) {
      writeBack.eraseLog(() -> session.unmount(true));
    } else {
      session.unmount(false);
    }
  }

  @Override
  void onLastClose(long inode) {
    super.onLastClose(inode);
    orphans.reap(inode);
  }

  /**
   * A write is refused before it enters the cache, so that Petal has space for all that is there.
   */
  void requireSpace(String path) {
    if (petal.space() <= writeBack.unwrittenBytes()) {
      throw Reason.NO_SPACE.at(path);
    }
  }

  @Override
  public boolean isUsable() {
    return state == LeaseState.SERVING && hasValidLease();
  }

  boolean hasValidLease() {
    return !leaving && session.isValid();
  }

  @Override
  long trustedNanos() {
    return session.validNanos();
  }

  @Override
  Optional<String> problem() {
    return super.problem()
        .or(
            () ->
                Optional.of("the lock server gives or renews no lease")
                    .filter(text -> !session.isValid()));
  }

  @Override
  void read(long block, Consumer<byte[]> then) {
    writeBack
        .unplaced(block)
        .ifPresentOrElse(bytes -> later(() -> then.accept(bytes)), () -> petal.read(block, then));
  }

  @Override
  void toLockServer(Step step) {
    if (step instanceof Release release) {
      awaitedLocks.remove(release.lock());
    }
    session.tell(step);
  }

  @Override
  public WorkstationStatus status() {
    return new WorkstationStatus(
        lease == null ? 0 : lease.id(),
        isUsable(),
        clerk.size(),
        cache.bytes(),
        withChanges().writeBack.unwrittenBytes(),
        writeBack.count(),
        notice());
  }

  boolean losesChanges() {
    return losses.any() || hasUnwritten();
  }

  boolean hasUnwritten() {
    return withChanges().writeBack.unwrittenBytes() > 0;
  }

  public boolean isOver(long other) {
    return roster.isOver(other);
  }

  public long lease() {
    return lease.id();
  }

  int slot() {
    return lease.slot();
  }

  Allocator allocator() {
    return allocator;
  }

  public Orphans orphans() {
    return orphans;
  }
}
