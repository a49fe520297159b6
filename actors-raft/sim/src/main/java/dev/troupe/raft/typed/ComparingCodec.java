package dev.troupe.raft.typed;

import dev.troupe.testkit.sim.Sim;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Gives equal values the same bytes throughout one run. The simulator compares bytes, but a
 * serializer may write equal sets in different orders.
 */
final class ComparingCodec implements Codec {
  private static final String INVARIANT = "values survive serialization";

  private final Sim sim;
  private final Codec real;
  private final Map<Object, byte[]> written = new HashMap<>();

  ComparingCodec(Sim sim, Codec real) {
    this.sim = sim;
    this.real = real;
  }

  @Override
  public byte[] write(Object value) {
    return writeAlike(value);
  }

  /** Judges the serializer's own bytes, and not those of an equal value. */
  @Override
  public byte[] writeAlike(Object value, RoundTrip.Use use) {
    try {
      byte[] bytes = real.write(value);
      Object copy = real.read(bytes);
      RoundTrip.requireAlike(value, copy, use);
      if (!Objects.equals(value, copy)) {
        sim.found(
            INVARIANT,
            "%s was read back as %s; check its serializer and its equals".formatted(value, copy));
      }
      return written.computeIfAbsent(copy, first -> bytes);
    } catch (IllegalArgumentException e) {
      sim.found(INVARIANT, "%s is refused: %s".formatted(value, e.getMessage()));
      throw e;
    }
  }

  @Override
  public Object read(byte[] bytes) {
    return real.read(bytes);
  }

  @Override
  public String manifest(Object value) {
    return real.manifest(value);
  }

  Codec real() {
    return real;
  }

  void check(Object value, RoundTrip.Use use) {
    var unused = writeAlike(value, use);
  }

  @SuppressWarnings("unchecked") // write has checked that the copy is equal
  <T> T copy(T value) {
    return (T) read(write(value));
  }
}
