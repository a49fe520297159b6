package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.filter.InputFilter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Chooses the ranges of a Parquet or Avro file that a split needs. Whoever fetches the split reads
 * the ranges of {@link #next} and passes them to {@link #show}, until the answer is complete. Those
 * last ranges are the task's input, each behind its {@link #header}.
 */
public final class RangeCut implements RandomInput {
  /** Reading over a smaller gap is cheaper than another request. */
  private static final int MIN_GAP = 32 << 10;

  private final BinaryFormat format;
  private final Split split;
  private final Predicate<String> columns;
  private final InputFilter filter;
  private final Map<Long, byte[]> seen = new HashMap<>();

  public RangeCut(BinaryFormat format, Split split, Predicate<String> columns, InputFilter filter) {
    this.format = format;
    this.split = split;
    this.columns = columns;
    this.filter = filter;
  }

  public BinaryFormat format() {
    return format;
  }

  /** Throws an {@link InvalidJobException} that names a bad file. */
  public BinaryFormat.Needs next() {
    try {
      BinaryFormat.Needs needs = format.needs(this, split, columns, filter);
      return new BinaryFormat.Needs(merged(needs.ranges()), needs.complete());
    } catch (IOException | RuntimeException | StackOverflowError e) {
      throw new InvalidJobException(BinaryRows.unreadable(split.path(), format, e), e);
    }
  }

  public void show(Range range, byte[] bytes) {
    if (bytes.length != range.length()) {
      throw new InvalidJobException(split.path() + " has become shorter since the job began");
    }
    seen.put(range.start(), bytes);
  }

  public static byte[] header(Range range) {
    return ByteBuffer.allocate(RangeFile.HEADER)
        .putLong(range.start())
        .putLong(range.end())
        .array();
  }

  /** Makes the task's input from a local file. */
  public void copy(Path from, Path to) throws IOException {
    try (RangeFile file = new RangeFile(from, split.fileLength());
        OutputStream out = Files.newOutputStream(to)) {
      BinaryFormat.Needs needs = next();
      for (; !needs.complete(); needs = next()) {
        show(needs.ranges().get(0), file.bytes(needs.ranges().get(0)));
      }
      for (Range range : needs.ranges()) {
        out.write(header(range));
        file.stream(range).transferTo(out);
      }
    }
  }

  private static List<Range> merged(List<Range> ranges) {
    List<Range> merged = new ArrayList<>();
    for (Range range : ranges.stream().sorted(Comparator.comparingLong(Range::start)).toList()) {
      int last = merged.size() - 1;
      if (last >= 0 && range.start() - merged.get(last).end() < MIN_GAP) {
        merged.set(
            last,
            new Range(merged.get(last).start(), Math.max(range.end(), merged.get(last).end())));
      } else {
        merged.add(range);
      }
    }
    return merged;
  }

  @Override
  public long length() {
    return split.fileLength();
  }

  private Optional<Range> farthestFrom(long offset) {
    return seen.entrySet().stream()
        .filter(one -> one.getKey() <= offset)
        .map(one -> new Range(one.getKey(), one.getKey() + one.getValue().length))
        .max(Comparator.comparingLong(Range::end));
  }

  @Override
  public long availableTo(long offset) {
    return farthestFrom(offset).map(Range::end).orElse(offset);
  }

  @Override
  public void read(long offset, byte[] into, int at, int count) {
    long start = farthestFrom(offset).orElseThrow().start();
    System.arraycopy(seen.get(start), (int) (offset - start), into, at, count);
  }
}
