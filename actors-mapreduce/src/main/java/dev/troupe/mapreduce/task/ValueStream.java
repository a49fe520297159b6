package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.task.sort.Values;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** The values of one key as objects, made as they are asked for. */
final class ValueStream implements Iterable<Object> {

  private final Codec<Object> codec;
  private final Values values;

  /** The values again if they are all equal; else null. */
  private final Values.Repeated same;

  private boolean taken;

  /** With the repeats, which are counted all at once. */
  private long count;

  /** How many more times the last number comes. */
  private int repeats;

  ValueStream(Codec<Object> codec, Values values) {
    this.codec = codec;
    this.values = values;
    same = values instanceof Values.Repeated equal ? equal : null;
  }

  @Override
  public Iterator<Object> iterator() {
    if (taken) {
      throw new IllegalStateException(
          "the values of a key can be gone through once; keep what is needed again");
    }
    taken = true;
    return new Once();
  }

  /** How many were taken. */
  long count() {
    return count - repeats;
  }

  private final class Once implements Iterator<Object> {
    private final ByteSource source = new ByteSource();
    private boolean ahead;

    /** A number cannot change, so it is made only once. */
    private Object repeated;

    @Override
    public boolean hasNext() {
      if (repeats > 0) {
        return true;
      }
      ahead = ahead || values.next();
      return ahead;
    }

    @Override
    public Object next() {
      if (repeats == 0) {
        return read();
      }
      repeats--;
      return repeated;
    }

    private Object read() {
      if (!hasNext()) {
        throw new NoSuchElementException("the key has no more values");
      }
      ahead = false;
      count++;
      source.set(values.array(), values.offset(), values.length());
      Object value = codec.read(source);
      if (same != null && (value instanceof Long || value instanceof Integer)) {
        repeated = value;
        repeats = same.skipRest();
        count += repeats;
      }
      return value;
    }
  }
}
