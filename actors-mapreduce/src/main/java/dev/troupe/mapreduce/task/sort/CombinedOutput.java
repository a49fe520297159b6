package dev.troupe.mapreduce.task.sort;

/** Writes keys with what a combiner makes of their values. */
final class CombinedOutput implements Combiner.ValueSink {

  private final Combiner combiner;
  private final RunWriter out;

  /** The key, until it is written before its first value: the combiner may leave none. */
  private byte[] key;

  private int keyOffset;
  private int keyLength;

  CombinedOutput(Combiner combiner, RunWriter out) {
    this.combiner = combiner;
    this.out = out;
  }

  void write(byte[] bytes, int offset, int length, Values values) {
    key = bytes;
    keyOffset = offset;
    keyLength = length;
    combiner.combine(bytes, offset, length, values, this);
  }

  @Override
  public void value(byte[] bytes, int offset, int length) {
    if (key != null) {
      out.key(key, keyOffset, keyLength);
      key = null;
    }
    out.value(bytes, offset, length);
  }
}
