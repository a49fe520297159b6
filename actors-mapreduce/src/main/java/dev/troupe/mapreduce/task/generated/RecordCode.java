package dev.troupe.mapreduce.task.generated;

import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;

/**
 * The code that is generated for one class of records. Each component has a call of its own in it,
 * which the JIT compiler can inline, and numbers are not boxed.
 *
 * <p>It explains no failure. A caller that catches one does the same work by its general path,
 * which knows the words for it.
 */
public abstract class RecordCode {

  /** Generates a class's code once it is in heavy use: doing so at once would slow small jobs. */
  public static final class Lazy {
    /** How many records take the general path first. */
    public static final int GENERAL_USES = 2_000;

    /** A method handle has at most 254 slots for arguments, and a long takes two. */
    private static final int MAX_COMPONENTS = 120;

    private final Class<?> type;
    private final boolean mayGenerate;

    // Threads may race for these two: at worst each generates a class of its own.
    private int uses;
    private RecordCode code;

    private Lazy(Class<?> type) {
      this.type = type;
      mayGenerate = type.getRecordComponents().length <= MAX_COMPONENTS;
    }

    /** Counts so many records. Null for as long as the general path must serve. */
    public RecordCode use(int records) {
      RecordCode ready = code;
      return ready != null ? ready : count(records);
    }

    private RecordCode count(int records) {
      if (uses < GENERAL_USES) {
        uses += records;
      } else if (mayGenerate) {
        code = RecordCodeGenerator.generate(type);
      }
      return code;
    }
  }

  private static final ClassValue<Lazy> ALL =
      new ClassValue<>() {
        @Override
        protected Lazy computeValue(Class<?> type) {
          return new Lazy(type);
        }
      };

  RecordCode() {}

  public static Lazy of(Class<?> record) {
    return ALL.get(record);
  }

  /**
   * Whether {@link #makeAll} takes such a component from a {@code long[]}, a double as its bits.
   */
  public static boolean takesNumbers(Class<?> component) {
    return component == long.class || component == int.class || component == double.class;
  }

  /** Makes so many records. Each component has a {@code long[]} or an {@code Object[]}. */
  public abstract void makeAll(Object[] columns, int count, Object[] into) throws Throwable;

  /** Copies the components into the array, from this index on. */
  public abstract void spread(Object record, Object[] into, int from) throws Throwable;

  /** Writes each component as a part. */
  public abstract void write(Object record, Codec<?>[] codecs, ByteSink out) throws Throwable;

  public abstract Object read(Codec<?>[] codecs, ByteSource in) throws Throwable;

  /** Throws a failure that no second try would explain. */
  public static void rethrowIfFatal(Throwable failure) {
    if (failure instanceof VirtualMachineError error) {
      throw error;
    }
  }
}
