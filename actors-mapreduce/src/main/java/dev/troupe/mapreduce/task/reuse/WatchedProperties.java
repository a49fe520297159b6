package dev.troupe.mapreduce.task.reuse;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** System properties that remember a change, also one that was taken back. */
final class WatchedProperties extends Properties {

  private static final long serialVersionUID = 1;

  /** {@link SystemClassPath} changes it for each job. */
  private static final String CLASS_PATH = "java.class.path";

  private final transient Map<Object, Object> original;
  private transient volatile Object written;

  private WatchedProperties(Properties from) {
    original = new HashMap<>(from);
    putAll(from);
  }

  static WatchedProperties install() {
    WatchedProperties watched = new WatchedProperties(System.getProperties());
    System.setProperties(watched);
    return watched;
  }

  @Override
  public synchronized Object put(Object key, Object value) {
    return noted(key, super.put(key, value));
  }

  @Override
  public synchronized Object remove(Object key) {
    return noted(key, super.remove(key));
  }

  private Object noted(Object key, Object before) {
    if (!Objects.equals(before, get(key)) && !key.equals(CLASS_PATH)) {
      written = key;
    }
    return before;
  }

  /** The name of one that has changed, by whatever method. */
  @SuppressWarnings("ReferenceEquality")
  Optional<Object> changed() {
    if (System.getProperties() != this) {
      return Optional.of("table itself");
    }
    return Optional.ofNullable(written)
        .or(
            () ->
                Stream.concat(keySet().stream(), original.keySet().stream())
                    .filter(key -> !Objects.equals(original.get(key), get(key)))
                    .findFirst());
  }

  /** A job that serializes the properties gets plain ones. */
  private Object writeReplace() {
    Properties plain = new Properties();
    plain.putAll(this);
    return plain;
  }
}
