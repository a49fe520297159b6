package dev.troupe.mapreduce.task.batch;

import dev.troupe.mapreduce.task.filter.RowFilter;
import dev.troupe.mapreduce.task.generated.RecordCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Chooses the rows of a batch that a declared filter and a sieve leave, and makes all their records
 * at once. The choice follows from the file and the job alone, so all attempts of a task number
 * their records alike.
 */
public final class RecordBatch {
  private static final int[] ALL = IntStream.range(0, RowBatch.MAX_ROWS).toArray();

  private final RowBatch batch;
  private final RecordCode.Lazy generated;
  private final List<ComponentColumn> components;
  private final Object[] arrays;
  private final List<DictionaryFilter> filters = new ArrayList<>();
  private final int[] chosen = new int[RowBatch.MAX_ROWS];
  private final Object[] records = new Object[RowBatch.MAX_ROWS];

  /** Null if there is none. */
  private final Sieve sieve;

  private int size;
  private int taken;
  private boolean isMade;
  private long dropped;
  private long sifted;

  public RecordBatch(
      RowBatch batch,
      Class<?> record,
      List<ComponentColumn> components,
      RowFilter filter,
      Sieve sieve) {
    this.sieve = sieve;
    this.batch = batch;
    this.components = components;
    generated = RecordCode.of(record);
    arrays = components.stream().map(ComponentColumn::array).toArray();
    for (RowFilter.Term term : filter.terms()) {
      for (ComponentColumn component : components) {
        if (component.field().name().equals(term.column()) && component.unconverted() != null) {
          filters.add(new DictionaryFilter(term, component.field(), component.unconverted()));
        }
      }
    }
  }

  /** Takes the batch's rows from this index on. */
  public void begin(int first) {
    int all = batch.size() - first;
    System.arraycopy(ALL, first, chosen, 0, all);
    size = all;
    for (DictionaryFilter filter : filters) {
      size = filter.retain(chosen, size);
    }
    if (sieve != null) {
      sifted += size;
      size = sieve.retain(components, chosen, size);
      sifted -= size;
    }
    dropped += all - size;
    taken = 0;
    isMade = makeRecords();
  }

  private boolean makeRecords() {
    RecordCode code = generated.use(size);
    if (code == null) {
      return false;
    }
    try {
      for (ComponentColumn component : components) {
        if (!component.fill(chosen, size)) {
          return false;
        }
      }
      code.makeAll(arrays, size, records);
      return true;
    } catch (Throwable e) {
      RecordCode.rethrowIfFatal(e);
      return false;
    }
  }

  public boolean hasNext() {
    return taken < size;
  }

  /** If not, the caller makes each record by the general path, which explains what does not fit. */
  public boolean isMade() {
    return isMade;
  }

  /** Moves the file to the next chosen row, and returns its record if the batch {@link #isMade}. */
  public Object next() {
    batch.moveTo(chosen[taken]);
    return records[taken++];
  }

  /** Those of the current row's record. Throws a {@code BadValue} if one does not fit. */
  public Object[] components() {
    Object[] row = new Object[components.size()];
    Arrays.setAll(row, i -> components.get(i).component(batch.index()));
    return row;
  }

  /** Moves the file to the batch's last row. */
  public void end() {
    batch.moveTo(batch.size() - 1);
  }

  /** How many rows of all batches were left out. */
  public long dropped() {
    return dropped;
  }

  /** How many of those the sieve has taken. */
  public long sifted() {
    return sifted;
  }
}
