package dev.troupe.craq.memcached;

import dev.troupe.craq.CraqCounters;
import dev.troupe.craq.Item;
import dev.troupe.craq.Result;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** What {@code stats} answers, under memcached's names. */
final class Stats {
  /** Clients choose their commands by it, and some take only three numbers. */
  static final String VERSION = "1.6.0";

  /** The names of the counts, in capitals. */
  enum Count {
    CURR_CONNECTIONS,
    TOTAL_CONNECTIONS,
    REJECTED_CONNECTIONS,
    CMD_GET,
    CMD_SET,
    CMD_FLUSH,
    CMD_TOUCH,
    GET_HITS,
    GET_MISSES,
    DELETE_HITS,
    DELETE_MISSES,
    INCR_HITS,
    INCR_MISSES,
    DECR_HITS,
    DECR_MISSES,
    CAS_HITS,
    CAS_MISSES,
    CAS_BADVAL,
    TOUCH_HITS,
    TOUCH_MISSES,
    TOTAL_ITEMS,
    BYTES_READ,
    BYTES_WRITTEN
  }

  private final Map<Count, LongAdder> counts = new EnumMap<>(Count.class);
  private final long started = System.nanoTime();
  private final MemcachedSettings settings;
  private final int threads;
  private final Supplier<CraqCounters> node;

  Stats(MemcachedSettings settings, int threads, Supplier<CraqCounters> node) {
    this.settings = settings;
    this.threads = threads;
    this.node = node;
    for (Count count : Count.values()) {
      counts.put(count, new LongAdder());
    }
  }

  void add(Count count, long amount) {
    counts.get(count).add(amount);
  }

  long get(Count count) {
    return counts.get(count).sum();
  }

  void read(boolean touches, boolean hit) {
    add(touches ? Count.CMD_TOUCH : Count.CMD_GET, 1);
    if (touches) {
      add(hit ? Count.TOUCH_HITS : Count.TOUCH_MISSES, 1);
    } else {
      add(hit ? Count.GET_HITS : Count.GET_MISSES, 1);
    }
  }

  void wrote(Change change, boolean hasToken, Result result) {
    switch (change) {
      case DELETE -> hitOrMiss(result, Count.DELETE_HITS, Count.DELETE_MISSES);
      case INCR -> hitOrMiss(result, Count.INCR_HITS, Count.INCR_MISSES);
      case DECR -> hitOrMiss(result, Count.DECR_HITS, Count.DECR_MISSES);
      case TOUCH -> read(true, result.isDone());
      default -> {
        add(Count.CMD_SET, 1);
        add(Count.TOTAL_ITEMS, result.isDone() ? 1 : 0);
        if (hasToken) {
          hitOrMiss(result, Count.CAS_HITS, Count.CAS_MISSES);
          add(Count.CAS_BADVAL, result.status() == Result.Status.EXISTS ? 1 : 0);
        }
      }
    }
  }

  private void hitOrMiss(Result result, Count hits, Count misses) {
    add(hits, result.isDone() ? 1 : 0);
    add(misses, result.status() == Result.Status.NOT_FOUND ? 1 : 0);
  }

  /** The lines of {@code stats GROUP}; nothing for an unknown group. */
  Optional<Map<String, Object>> group(String name) {
    return switch (name) {
      case "" -> Optional.of(general());
      case "settings" -> Optional.of(settings());
      case "reset" -> Optional.of(reset());
      case "slabs" -> Optional.of(Map.of("active_slabs", 0, "total_malloced", 0));
      case "items", "sizes", "conns" -> Optional.of(Map.of());
      default -> Optional.empty();
    };
  }

  private Map<String, Object> reset() {
    counts.keySet().stream()
        .filter(count -> count != Count.CURR_CONNECTIONS)
        .forEach(count -> counts.get(count).reset());
    return Map.of();
  }

  /** Never 0, because monitors divide by it. */
  private long maxBytes() {
    return settings.node().evicts() ? settings.node().evictAtBytes() : Long.MAX_VALUE;
  }

  private Map<String, Object> general() {
    Map<String, Object> lines = new LinkedHashMap<>();
    lines.put("pid", ProcessHandle.current().pid());
    lines.put("uptime", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - started));
    lines.put("time", TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis()));
    lines.put("version", VERSION);
    lines.put("pointer_size", Long.SIZE);
    lines.put("threads", threads);
    lines.put("max_connections", settings.access().maxConnections());
    lines.put("accepting_conns", 1);
    counts.forEach((count, sum) -> lines.put(count.name().toLowerCase(Locale.ROOT), sum.sum()));
    CraqCounters now = node.get();
    lines.put("curr_items", now.items());
    lines.put("bytes", now.bytes());
    lines.put("limit_maxbytes", maxBytes());
    lines.put("reclaimed", now.expired());
    lines.put("evictions", now.evicted());
    return lines;
  }

  private Map<String, Object> settings() {
    Map<String, Object> lines = new LinkedHashMap<>();
    lines.put("maxbytes", maxBytes());
    lines.put("maxconns", settings.access().maxConnections());
    lines.put("num_threads", threads);
    lines.put("item_size_max", Item.MAX_BYTES);
    lines.put("evictions", settings.node().evicts() ? "on" : "off");
    lines.put("cas_enabled", "yes");
    lines.put("lru_crawler", "no");
    lines.put("binding_protocol", "auto-negotiate");
    lines.put("ssl_enabled", settings.access().tls().isPresent() ? "yes" : "no");
    return lines;
  }
}
