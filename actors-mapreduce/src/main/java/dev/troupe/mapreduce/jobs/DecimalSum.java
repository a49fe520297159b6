package dev.troupe.mapreduce.jobs;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Reducer;
import java.math.BigDecimal;

/** Adds the decimals of each key without rounding; a combiner, too. */
public final class DecimalSum<K> implements Reducer<K, BigDecimal, K, BigDecimal> {
  @Override
  public void reduce(K key, Iterable<BigDecimal> values, Context<K, BigDecimal> context) {
    BigDecimal sum = BigDecimal.ZERO;
    for (BigDecimal value : values) {
      sum = sum.add(value);
    }
    context.emit(key, sum);
  }
}
