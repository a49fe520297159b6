package dev.troupe.raft.typed;

import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Keeps a leader from acknowledging a state that its serializer would alter. A {@link RoundTrip}
 * costs more than a fingerprint, so it is made when a field holds a new kind of value, and
 * otherwise as often as the state's size allows. Only sizes and the log's time decide that, so a
 * simulation repeats it. A state that slips through gets no snapshot, so no restart alters it.
 */
final class StateGuard {
  /** Up to so many values, about a millisecond's work, each batch has a round trip. */
  private static final long ALWAYS = 2_000;

  /** A larger state has one after a pause, so that they take about a twentieth of the time. */
  private static final long VALUES_PER_MILLI_OF_PAUSE = 100;

  private static final int KIND_BITS = 18;

  private final Codec codec;
  private final BitSet proven = new BitSet();
  private final Map<Integer, String> fieldsOfNewKinds = new HashMap<>();
  private long nextTrip; // in log time

  StateGuard(Codec codec) {
    this.codec = codec;
  }

  /** Takes the kinds of a state that has come from its serializer for proven. */
  void trust(Object state) {
    Fingerprint.visit(state, this::note);
    prove();
  }

  /** Says how the serializer would alter the history's state. */
  Optional<String> objection(StateHistory<?> history, long timeMillis, boolean inAnyCase) {
    fieldsOfNewKinds.clear();
    long values = history.survey(this::note);
    boolean due = values <= ALWAYS || (!history.isLarge() && timeMillis >= nextTrip);
    if (!inAnyCase && !due && fieldsOfNewKinds.isEmpty()) {
      return Optional.empty();
    }
    try {
      var unused =
          codec.writeAlike(
              history.state(),
              new RoundTrip.Use(Object.class, RoundTrip.Role.STATE, history::wasChangedInPlace));
    } catch (IllegalArgumentException | LinkageError | StackOverflowError e) {
      String why = e instanceof Error ? "its serializer fails with " + e : e.getMessage();
      // A serializer that throws may name no field.
      return Optional.of(
          e.getCause() == null || fieldsOfNewKinds.isEmpty()
              ? why
              : why + "; new values are in " + new TreeSet<>(fieldsOfNewKinds.values()));
    }
    prove();
    nextTrip = timeMillis + values / VALUES_PER_MILLI_OF_PAUSE;
    return Optional.empty();
  }

  private void prove() {
    fieldsOfNewKinds.keySet().forEach(proven::set);
  }

  private void note(String field, Object value, long hash) {
    int type = value == null ? 0 : value.getClass().getName().hashCode();
    int kind = 31 * (31 * field.hashCode() + type) + (hash == 0 ? 0 : 1 + variantOf(value));
    int bit = (kind * 0x9E3779B9) >>> (Integer.SIZE - KIND_BITS);
    if (!proven.get(bit)) {
      fieldsOfNewKinds.putIfAbsent(bit, field);
    }
  }

  /** Tells apart the values of one class of which a serializer may keep only some. */
  private static int variantOf(Object value) {
    if (value instanceof String || value instanceof Integer || value instanceof Record) {
      return 0;
    } else if (value instanceof Long number) {
      return number == number.intValue() ? 0 : 1;
    } else if (value instanceof Enum<?> constant) {
      return constant.name().hashCode();
    } else if (value instanceof BigDecimal number) {
      return number.scale();
    } else if (value instanceof ZonedDateTime time) {
      return time.getZone().hashCode();
    } else if (value instanceof OffsetDateTime time) {
      return time.getOffset().hashCode();
    } else if (value instanceof Map<?, ?> map) {
      return variantOf(map.size(), map instanceof SortedMap<?, ?> it ? it.comparator() : null);
    } else if (value instanceof Collection<?> all) {
      return variantOf(all.size(), all instanceof SortedSet<?> it ? it.comparator() : null);
    }
    return 0;
  }

  private static int variantOf(int size, Object comparator) {
    return Math.min(size, 2)
        + (comparator == null ? 0 : comparator.getClass().getName().hashCode());
  }
}
