package dev.troupe.mapreduce.streaming;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.Reducer;

/** The reducer of a job that names none: it writes the sorted pairs. */
final class IdentityReducer implements Reducer<byte[], byte[], byte[], Nothing> {
  private KeyOrder order;
  private OutputLines output;

  @Override
  public void begin(Context<byte[], Nothing> context) {
    StreamSettings settings = new StreamSettings(context.parameters());
    order = new KeyOrder(settings);
    output = new OutputLines(settings, context);
  }

  @Override
  public void reduce(byte[] encoded, Iterable<byte[]> values, Context<byte[], Nothing> context) {
    byte[] key = order.decode(encoded);
    values.forEach(value -> output.write(key, value));
  }
}
