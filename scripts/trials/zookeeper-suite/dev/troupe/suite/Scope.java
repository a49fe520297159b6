package dev.troupe.suite;

import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** What one test method and its threads have for themselves, while others run in the same JVM. */
final class Scope {
  private static final InheritableThreadLocal<Scope> CURRENT = new InheritableThreadLocal<>();

  final Map<Object, Ensemble> ensembles = new ConcurrentHashMap<>();
  final AtomicInteger connections = new AtomicInteger();
  private final Map<Object, Optional<String>> properties = new ConcurrentHashMap<>();

  static void begin() {
    CURRENT.set(new Scope());
  }

  static Scope current() {
    return CURRENT.get();
  }

  /** Ends the ensembles, and returns how many connections they have taken. */
  int endEnsembles() {
    ensembles.values().forEach(Ensemble::end);
    ensembles.clear();
    return connections.getAndSet(0);
  }

  /** From now on a system property that a test sets or clears is changed for that test alone. */
  static void divideSystemProperties() {
    Properties divided =
        new Properties() {
          @Override
          public String getProperty(String key) {
            Optional<String> own = current() == null ? null : current().properties.get(key);
            return own == null ? super.getProperty(key) : own.orElse(null);
          }

          @Override
          public Object setProperty(String key, String value) {
            return current() == null ? super.setProperty(key, value) : change(key, value);
          }

          @Override
          public Object remove(Object key) {
            return current() == null ? super.remove(key) : change((String) key, null);
          }

          private String change(String key, String value) {
            String old = getProperty(key);
            current().properties.put(key, Optional.ofNullable(value));
            return old;
          }
        };
    divided.putAll(System.getProperties());
    System.setProperties(divided);
  }
}
