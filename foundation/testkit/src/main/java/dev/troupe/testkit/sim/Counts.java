package dev.troupe.testkit.sim;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.pekko.annotation.InternalApi;

/**
 * A {@link Coverage} of counts by name, told in the order in which they were first named.
 *
 * @param byName what was counted, in plural, and how often there was such a thing
 */
@InternalApi
public record Counts(Map<String, Long> byName) implements Coverage<Counts> {

  /** Of no run. */
  public static final Counts NONE = new Counts(Map.of());

  public Counts {
    byName = Collections.unmodifiableMap(new LinkedHashMap<>(byName));
  }

  /** The same with one more count. */
  public Counts with(String name, long count) {
    return plus(new Counts(Map.of(name, count)));
  }

  /** How often there was such a thing. */
  public long of(String name) {
    return byName.getOrDefault(name, 0L);
  }

  @Override
  public Counts plus(Counts other) {
    Map<String, Long> sum = new LinkedHashMap<>(byName);
    other.byName.forEach((name, count) -> sum.merge(name, count, Long::sum));
    return new Counts(sum);
  }

  @Override
  public String inWords() {
    return byName.entrySet().stream()
        .map(count -> String.format(Locale.ROOT, "%,d %s", count.getValue(), count.getKey()))
        .collect(Collectors.joining(", "));
  }
}
