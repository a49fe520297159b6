package dev.troupe.journal.budget;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.pekko.annotation.InternalApi;

/** One system's room in one folder. Any thread may call; only the methods that say so block. */
@InternalApi
public final class DiskAccount {
  private static final int STEP = 1 << 20;

  private final DiskBudget budget;
  private final Path folder;
  private final LongSupplier counter;
  private volatile Usage usage;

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

  /** The bytes by which it may grow, as last measured; negative if it has too many. */
  public long room() {
    return Math.min(belowCap(), aboveFloor());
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

  /** The room for deletions and compactions, which no cap limits. */
  public long roomToShrink() {
    return space == null ? BudgetSettings.UNLIMITED : space.free() - rules().lastFloor(usage);
  }

  /** The room that the operator's cap leaves to the system, in all its folders. */
  public long belowCap() {
    return budget.settings().cap(system()) - budget.usedBy(system());
  }

  /** The room that the file system leaves to it. */
  public long aboveFloor() {
    return space == null ? BudgetSettings.UNLIMITED : space.free() - rules().floor(usage);
  }

  /** Names the limit of its room, and who uses the disk. */
  public String limit() {
    if (space == null || belowCap() <= aboveFloor()) {
      return "%s uses %s, and %s.%s allows %s"
          .formatted(
              system(),
              size(budget.usedBy(system())),
              BudgetSettings.CAPS,
              system(),
              size(budget.settings().cap(system())));
    }
    String users =
        rules().all().stream()
            .filter(other -> other.bytes() >= STEP)
            .sorted(Comparator.comparingLong(Usage::bytes).reversed())
            .map(other -> "; " + other.system() + " uses " + size(other.bytes()))
            .limit(3)
            .collect(Collectors.joining());
    return "the disk of %s has %s free, and %s must leave %s%s"
        .formatted(folder, size(space.free()), system(), size(rules().floor(usage)), users);
  }

  /** Blocks, and fails with the cause unless so many more bytes fit. */
  public void require(long bytes) throws IOException {
    if (recount() < bytes) {
      throw new IOException("No space left on device: " + limit());
    }
  }

  /** Wraps a file of unknown length, so that it fails when the room ends. */
  public OutputStream limited(OutputStream file) {
    return new FilterOutputStream(file) {
      private long granted;

      @Override
      public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int from, int count) throws IOException {
        if (count > granted) {
          require(count);
          granted = Math.max(count, Math.min(room(), 4 * STEP));
        }
        granted -= count;
        out.write(bytes, from, count);
      }
    };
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

  private static String size(long bytes) {
    return bytes < 10L << 30
        ? (bytes >> 20) + " MiB"
        : String.format(Locale.ROOT, "%.1f GiB", bytes / (double) (1 << 30));
  }
}
