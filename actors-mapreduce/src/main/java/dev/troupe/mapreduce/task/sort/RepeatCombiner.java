package dev.troupe.mapreduce.task.sort;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.util.function.BiConsumer;

/** Shows a combiner one value as often as it was counted, and passes on the pairs that it makes. */
final class RepeatCombiner implements RepeatCounts.Repeats, Values.Repeated {

  private final Combiner combiner;
  private final BiConsumer<ByteSink, ByteSink> pairs;
  private final BiConsumer<ByteSink, ByteSink> onlyPairs;
  private final ByteSink combined = new ByteSink(Integer.MAX_VALUE - 8);
  private final Combiner.ValueSink intoCombined = this::keep;
  private final ByteSink one = new ByteSink(Integer.MAX_VALUE - 8);
  private ByteSink value;
  private int left;

  /**
   * @param onlyPairs takes the pair instead where a count makes just one
   */
  RepeatCombiner(
      Combiner combiner,
      BiConsumer<ByteSink, ByteSink> pairs,
      BiConsumer<ByteSink, ByteSink> onlyPairs) {
    this.onlyPairs = onlyPairs;
    this.combiner = combiner;
    this.pairs = pairs;
  }

  /** The results wait until the combiner returns, because storing one may call it again. */
  @Override
  public void accept(ByteSink key, ByteSink repeated, int times) {
    if (times == 1) {
      onlyPairs.accept(key, repeated);
      return;
    }
    value = repeated;
    left = times;
    combined.clear();
    combiner.combine(key.array(), 0, key.length(), this, intoCombined);
    for (int at = 0; at < combined.length(); at += Items.size(one.length())) {
      int length = Items.length(combined.array(), at);
      one.clear();
      one.put(combined.array(), at + Items.headSize(length), length);
      (Items.size(length) == combined.length() ? onlyPairs : pairs).accept(key, one);
    }
  }

  private void keep(byte[] bytes, int offset, int length) {
    int at = combined.reserve(Items.size(length));
    Items.put(combined.array(), at, Items.VALUE, bytes, offset, length);
  }

  @Override
  public boolean next() {
    if (left == 0) {
      return false;
    }
    left--;
    return true;
  }

  @Override
  public int skipRest() {
    int rest = left;
    left = 0;
    return rest;
  }

  @Override
  public byte[] array() {
    return value.array();
  }

  @Override
  public int offset() {
    return 0;
  }

  @Override
  public int length() {
    return value.length();
  }
}
