package dev.troupe.tx;

import dev.troupe.tx.protocol.Payload;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.serialization.Serialization;

/** The committed states of all entities at one moment of an {@link EntitySimulation}. */
public final class EntityStates {
  private final Map<String, SortedMap<String, Payload>> byType;
  private final Serialization serialization;
  private final Map<String, SortedMap<String, ?>> shown = new TreeMap<>();

  EntityStates(Map<String, SortedMap<String, Payload>> byType, Serialization serialization) {
    this.byType = byType;
    this.serialization = serialization;
  }

  /** The entities of a type that exist, by their ids. */
  public <S> SortedMap<String, S> of(String type, Class<S> state) {
    if (!byType.containsKey(type)) {
      throw new IllegalArgumentException("'" + type + "' is none of the types " + byType.keySet());
    }
    SortedMap<String, S> all = new TreeMap<>();
    byType
        .get(type)
        .forEach((id, payload) -> all.put(id, state.cast(payload.<Object>open(serialization))));
    shown.put(type, all);
    return all;
  }

  /** The states that {@link #of} has given. */
  @Override
  public String toString() {
    return shown.toString();
  }
}
