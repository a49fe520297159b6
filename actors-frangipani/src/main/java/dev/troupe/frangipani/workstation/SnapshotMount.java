package dev.troupe.frangipani.workstation;

import static java.util.stream.Collectors.groupingBy;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.FrangipaniSettings;
import dev.troupe.frangipani.WorkstationStatus;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.LogRecord;
import dev.troupe.frangipani.lock.Lease;
import dev.troupe.frangipani.lock.LockMessage;
import dev.troupe.frangipani.lock.LockMessage.Grant;
import dev.troupe.frangipani.lock.LockMessage.Step;
import dev.troupe.frangipani.petal.Countdown;
import dev.troupe.frangipani.petal.Cut;
import dev.troupe.frangipani.petal.Hints;
import dev.troupe.frangipani.petal.PetalMessage.Outcome;
import dev.troupe.frangipani.petal.Snapshot;
import dev.troupe.net.Address;
import dev.troupe.net.NodeWorld;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A snapshot, read-only and without the lock server. It is the disk as a crash of all workstations
 * would have left it (§8), so its logs are replayed first, in memory.
 */
public final class SnapshotMount extends Mount {
  private final Map<Long, byte[]> replayed = new HashMap<>();
  private final Map<Long, byte[]> loggedData = new HashMap<>();
  private final Map<Long, List<Cut>> cutsByLock = new HashMap<>();
  private final Set<Long> orphans = new HashSet<>();
  private boolean usable;

  SnapshotMount(
      FrangipaniSettings settings, NodeWorld world, Hints hints, Address self, String name) {
    super(settings, world, hints, self);
    when(
        () -> petal.map().epoch() > 0,
        () ->
            petal.usage(
                answered ->
                    petal
                        .map()
                        .snapshots()
                        .named(name)
                        .ifPresentOrElse(this::replay, () -> end(Reason.NO_SNAPSHOT))));
  }

  private void replay(Snapshot snapshot) {
    petal.readFrom(snapshot);
    Countdown all = new Countdown();
    for (int slot = 0; slot < Lease.SLOTS; slot++) {
      Runnable ended = all.part();
      new Logs(petal)
          .readDue(
              slot,
              found -> {
                found.ifPresent(this::replay);
                ended.run();
              });
    }
    all.whenAllEnded(() -> usable = true);
  }

  private void replay(LogRecord due) {
    due.metadata().forEach(put -> replayed.put(put.block(), put.bytes()));
    due.data().forEach(put -> loggedData.put(put.block(), put.bytes()));
    cutsByLock.putAll(due.cuts().stream().collect(groupingBy(cut -> Layout.lockOf(cut.block()))));
    orphans.addAll(due.orphans());
  }

  @Override
  public void read(long block, Consumer<byte[]> then) {
    petal.read(
        block,
        stored -> {
          byte[] bytes = replayed.getOrDefault(block, stored);
          byte[] kept = bytes == null ? null : Arrays.copyOf(bytes, lengthOf(block, bytes.length));
          then.accept(loggedData.getOrDefault(block, kept));
        });
  }

  /** Of a stored block after the replay's cuts. */
  public int lengthOf(long block, int stored) {
    int length = stored;
    for (Cut cut : cutsByLock.getOrDefault(Layout.lockOf(block), List.of())) {
      length = cut.lengthOf(block, length);
    }
    return length;
  }

  /** Whether a stored block of data has bytes after the replay. */
  public boolean hasBytes(long block, int stored) {
    byte[] logged = loggedData.get(block);
    return (logged == null ? lengthOf(block, stored) : logged.length) > 0;
  }

  public Set<Long> replayedBlocks() {
    return replayed.keySet();
  }

  public Set<Long> orphans() {
    return orphans;
  }

  @Override
  void toLockServer(Step step) {
    if (step instanceof LockMessage.Request request) {
      later(() -> clerk.onStep(new Grant(request.lock(), request.mode(), false, List.of())));
    }
  }

  @Override
  public boolean isUsable() {
    return usable;
  }

  @Override
  void onRefusal(Outcome outcome) {
    end(Reason.NO_SNAPSHOT);
  }

  @Override
  public void flush(Call<Void> call) {
    call.succeed(null);
  }

  @Override
  void unmount() {
    end(Reason.CLOSED);
  }

  @Override
  public void writeBack(long lock) {
    throw new IllegalStateException("a snapshot has nothing dirty");
  }

  @Override
  public WorkstationStatus status() {
    return new WorkstationStatus(0, usable, clerk.size(), cache.bytes(), 0, 0, "");
  }
}
