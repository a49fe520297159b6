package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.master.metadata.GivenAnswers;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Clients that wait for the lease of a chunk, up to a number and for a time. */
final class LeaseWaiters {

  private record Waiter(AskLease ask, long untilNanos) {}

  private final GfsSettings settings;
  private final TreeMap<Long, Map<GivenAnswers.Key, Waiter>> byChunk = new TreeMap<>();
  private int count;

  LeaseWaiters(GfsSettings settings) {
    this.settings = settings;
  }

  /** One that repeats itself waits once. False if too many wait already. */
  boolean add(long handle, AskLease ask, long nanos) {
    Map<GivenAnswers.Key, Waiter> here =
        byChunk.computeIfAbsent(handle, none -> new LinkedHashMap<>());
    GivenAnswers.Key key = GivenAnswers.Key.of(ask);
    if (here.containsKey(key)) {
      return true;
    }
    if (count == settings.master().queuedRequests()) {
      return false;
    }
    count++;
    here.put(key, new Waiter(ask, nanos + settings.master().requestTimeout().toNanos()));
    return true;
  }

  /** Chunks that somebody waits for, by handle. */
  List<Long> chunks() {
    return List.copyOf(byChunk.keySet());
  }

  /** All that wait for a chunk; they do not any more. */
  List<AskLease> take(long handle) {
    Map<GivenAnswers.Key, Waiter> here = byChunk.remove(handle);
    if (here == null) {
      return List.of();
    }
    count -= here.size();
    return here.values().stream().map(Waiter::ask).toList();
  }

  /** Those that have waited for too long; they do not wait any more. */
  List<AskLease> late(long nanos) {
    List<AskLease> late = new ArrayList<>();
    for (Iterator<Map<GivenAnswers.Key, Waiter>> all = byChunk.values().iterator();
        all.hasNext(); ) {
      Map<GivenAnswers.Key, Waiter> here = all.next();
      here.values().removeIf(waiter -> nanos - waiter.untilNanos() > 0 && late.add(waiter.ask()));
      if (here.isEmpty()) {
        all.remove();
      }
    }
    count -= late.size();
    return late;
  }
}
