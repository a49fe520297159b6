package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.task.sort.Combiner;
import dev.troupe.mapreduce.task.sort.Values;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import java.nio.file.Path;
import java.util.Arrays;

/** Has the job's own combiner called by the sorter (§4.3). */
final class CombinerCalls implements Combiner {

  private final Reducer<Object, Object, Object, Object> combiner;
  private final Codec<Object> keys;
  private final Codec<Object> values;
  private final Tally tally;
  private final TaskStatus status;
  private final TaskContext context;
  private final ByteSource keySource = new ByteSource();
  private final ByteSink keyBytes;
  private final ByteSink valueBytes;

  /** The key of the current call, and where its values go. */
  private byte[] keyArray;

  private int keyOffset;
  private int keyLength;
  private Object key;
  private ValueSink sink;
  private long taken;
  private long left;

  CombinerCalls(
      Reducer<Object, Object, Object, Object> combiner,
      JobClasses classes,
      Parameters parameters,
      Path folder,
      Tally tally,
      TaskStatus status,
      int maxRecord) {
    this.combiner = combiner;
    this.tally = tally;
    this.status = status;
    keys = classes.keys();
    values = classes.values();
    keyBytes = new ByteSink(maxRecord);
    valueBytes = new ByteSink(maxRecord);
    context =
        new TaskContext(parameters, "", folder.resolve("combiner"), tally, status) {
          @Override
          void take(Object emittedKey, Object value) {
            keep(emittedKey, value);
          }
        };
  }

  void begin() throws Exception {
    combiner.begin(context);
  }

  @Override
  public void combine(byte[] array, int offset, int length, Values bytes, ValueSink into) {
    keyArray = array;
    keyOffset = offset;
    keyLength = length;
    sink = into;
    keySource.set(array, offset, length);
    key = keys.read(keySource);
    ValueStream stream = new ValueStream(values, bytes);
    // The record that has filled the buffer must not be skipped for a combiner's failure (§4.6).
    long record = status.record();
    status.record(-1);
    try {
      combiner.reduce(key, stream, context);
    } catch (FaultException e) {
      throw e;
    } catch (Exception e) {
      throw new UserCodeException(e);
    }
    status.record(record);
    taken += stream.count();
  }

  private void keep(Object emittedKey, Object value) {
    if (emittedKey != key && !isSameKey(emittedKey)) {
      throw new IllegalArgumentException(
          "a combiner emits under the key that it was given, %s, not %s"
              .formatted(key, emittedKey));
    }
    valueBytes.clear();
    values.write(value, valueBytes);
    sink.value(valueBytes.array(), 0, valueBytes.length());
    left++;
  }

  private boolean isSameKey(Object other) {
    keyBytes.clear();
    keys.write(other, keyBytes);
    return Arrays.equals(
        keyBytes.array(), 0, keyBytes.length(), keyArray, keyOffset, keyOffset + keyLength);
  }

  void count() {
    tally.add(Counters.COMBINE_INPUT_RECORDS, taken);
    tally.add(Counters.COMBINE_OUTPUT_RECORDS, left);
  }
}
