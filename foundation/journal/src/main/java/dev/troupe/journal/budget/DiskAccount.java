package dev.troupe.journal.budget;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** One system's space in one folder. Any thread may call; only the methods that say so block. */
public final class DiskAccount {
  private static final int WORTH_NAMING = 1 << 20;

  private final DiskBudget budget;
  private final Path folder;
  private final LongSupplier counter;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile Usage usage;
  private volatile long min = 1;
  private volatile int minFiles = 1;
  private volatile long reusable;
  private volatile Supplier<Optional<String>> others = Optional::empty;

  /** Null until the first measurement. */
  private volatile Space space;

  DiskAccount(DiskBudget budget, Usage usage, Path folder, LongSupplier counter) {
    this.budget = budget;
    this.usage = usage;
    this.folder = folder.toAbsolutePath();
    this.counter = counter;
  }

  public String system() {
    return usage.system();
  }

  public long usedBytes() {
    return usage.bytes();
  }

  /** The bytes by which it may grow, as last measured; negative if it lacks bytes or inodes. */
  public long room() {
    return lacksInodes() ? Math.min(-1, spaceInBytes()) : spaceInBytes();
  }

  /** The space for the files that it has already, which need no inode. */
  public long spaceInBytes() {
    return Math.min(belowCap(), aboveFloor()) + reusable;
  }

  /** The files that it may still make, as last measured; empty if inodes are not counted. */
  public OptionalLong spaceInInodes() {
    return inodes()
        .map(now -> OptionalLong.of(now.free() - inodeFloor(now)))
        .orElse(OptionalLong.empty());
  }

  public boolean lacksInodes() {
    return spaceInInodes().orElse(Long.MAX_VALUE) < minFiles;
  }

  private Optional<Inodes> inodes() {
    return space == null ? Optional.empty() : space.inodes();
  }

  private long inodeFloor(Inodes inodes) {
    return InodeRules.floor(usage.priority(), minFiles > 1, inodes);
  }

  /** Whether it cannot grow. */
  public boolean isShort() {
    return room() < min;
  }

  /** Says that the disks of other nodes may stop the system's growth too. */
  public void dependsOn(Supplier<Optional<String>> refusal) {
    others = refusal;
  }

  public Optional<String> refusalOfOthers() {
    return others.get();
  }

  /** Says that less space than this is of no use to the system. */
  public void growsBy(long bytes) {
    min = bytes;
  }

  /** Says that each of its items takes several files. */
  public void growsByFiles(int files) {
    minFiles = files;
  }

  /** Says how many bytes within its files are free for new data. */
  public void reusable(long bytes) {
    reusable = bytes;
  }

  /** Runs the listener after each count in the background, on one thread at a time. */
  public void afterEachCount(Runnable listener) {
    listeners.add(listener);
  }

  void tellListeners() {
    listeners.forEach(Runnable::run);
  }

  /** Asks the file system, which blocks, and returns the {@link #room}. */
  public long measure() {
    space = Space.of(budget.disk(), folder);
    return room();
  }

  /** As {@link #measure}, after it has counted the account's bytes anew. */
  public long recount() {
    usage = new Usage(system(), usage.priority(), usage.keptFree(), counter.getAsLong());
    return measure();
  }

  /** The space for deletions and compactions, which no cap limits. */
  public long spaceToShrink() {
    if (inodes().filter(now -> now.free() < InodeRules.lastFloor(now)).isPresent()) {
      return -1;
    }
    return space == null ? BudgetSettings.UNLIMITED : space.free() - rules().lastFloor(usage);
  }

  /** The space that the operator's cap leaves to the system, in all its folders. */
  public long belowCap() {
    return budget.settings().cap(system()) - budget.usedBy(system());
  }

  /** The space that the file system leaves to it. */
  public long aboveFloor() {
    return space == null ? BudgetSettings.UNLIMITED : space.free() - rules().floor(usage);
  }

  /** Names the limit of its space, and who uses the disk. */
  public String limit() {
    Optional<Inodes> inodes = inodes();
    if (inodes.isPresent() && lacksInodes()) {
      return "the disk of %s has %s of %s inodes free, and %s must leave %s"
          .formatted(
              folder,
              inodes.get().free(),
              inodes.get().total(),
              system(),
              inodeFloor(inodes.get()));
    }
    return min > WORTH_NAMING ? cause() + "; it grows by " + Sizes.of(min) + " at a time" : cause();
  }

  private String cause() {
    if (space == null || belowCap() <= aboveFloor()) {
      return "%s uses %s, and %s.%s allows %s"
          .formatted(
              system(),
              Sizes.of(budget.usedBy(system())),
              BudgetSettings.CAPS,
              system(),
              Sizes.of(budget.settings().cap(system())));
    }
    String users =
        rules().all().stream()
            .filter(other -> other.bytes() >= WORTH_NAMING)
            .sorted(Comparator.comparingLong(Usage::bytes).reversed())
            .map(other -> "; " + other.system() + " uses " + Sizes.of(other.bytes()))
            .limit(3)
            .collect(Collectors.joining());
    return "the disk of %s has %s free, and %s must leave %s%s"
        .formatted(folder, Sizes.of(space.free()), system(), Sizes.of(rules().floor(usage)), users);
  }

  /** Blocks, and fails with the cause unless so many more bytes fit. */
  public void require(long bytes) throws IOException {
    requireWithin(recount(), bytes);
  }

  /** As {@link #require}, for bytes that save data, and so may take the {@link #spaceToShrink}. */
  public void requireForSaving(long bytes) throws IOException {
    measure();
    requireWithin(spaceToShrink(), bytes);
  }

  private void requireWithin(long room, long bytes) throws IOException {
    if (room < bytes) {
      throw new IOException("No space left on device: " + limit());
    }
  }

  Path folder() {
    return folder;
  }

  Usage usage() {
    return usage;
  }

  Space space() {
    return space;
  }

  private BudgetRules rules() {
    return budget.rules(space.device());
  }
}
