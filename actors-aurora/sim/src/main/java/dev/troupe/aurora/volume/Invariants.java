package dev.troupe.aurora.volume;

import dev.troupe.aurora.volume.ProtectionGroup.Joiner;
import dev.troupe.aurora.volume.VolumeMessage.Ack;
import dev.troupe.aurora.volume.VolumeMessage.Advance;
import dev.troupe.aurora.volume.VolumeMessage.Configured;
import dev.troupe.aurora.volume.VolumeMessage.Durable;
import dev.troupe.aurora.volume.VolumeMessage.PageRead;
import dev.troupe.aurora.volume.VolumeMessage.PageRead.Outcome;
import dev.troupe.aurora.volume.VolumeMessage.ReadPage;
import dev.troupe.aurora.volume.VolumeMessage.ToStorage;
import dev.troupe.aurora.volume.VolumeMessage.Write;
import dev.troupe.testkit.sim.Sim;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Sees each message as it leaves, and builds the one durable log from them. It shares no rule with
 * the volume.
 *
 * <p>No LSN is given twice, and the log has no holes. What anybody takes for durable is on four
 * segments, and a recovery keeps it. Each read point ends a transaction, and each served page is
 * what the log makes it. A segment stays fenced, and keeps what it has acknowledged.
 */
final class Invariants {
  private final Sim sim;
  private final Consumer<String> count;
  private final Map<Long, RedoRecord> given = new HashMap<>();
  private final NavigableMap<Long, RedoRecord> durable = new TreeMap<>();
  private final Map<Integer, NavigableSet<Long>> durableOfGroup = new HashMap<>();
  private final Map<Long, NavigableMap<Long, byte[]>> versions = new TreeMap<>();
  private final Map<Long, Ack> lastAck = new HashMap<>();
  private final Map<Integer, Map<Long, Long>> highestAck = new HashMap<>();
  private final List<Epoch.Range> givenUp = new ArrayList<>();
  private Configuration configuration = Configuration.NONE;

  Invariants(Sim sim, Consumer<String> count) {
    this.sim = sim;
    this.count = count;
  }

  /** The newest that anybody has sent. */
  Configuration configuration() {
    return configuration;
  }

  long durableLsn() {
    return durable.isEmpty() ? 0 : durable.lastKey();
  }

  Set<Long> writtenPages() {
    return versions.keySet();
  }

  byte[] page(long page, long lsn) {
    var version = versions.getOrDefault(page, Collections.emptyNavigableMap()).floorEntry(lsn);
    return version == null ? new byte[Volume.PAGE_BYTES] : version.getValue();
  }

  void require(boolean holds, String rule, Object what) {
    if (!holds) {
      sim.found(rule, String.valueOf(what));
    }
  }

  void see(VolumeMessage message) {
    Object content = message instanceof ToStorage envelope ? envelope.request() : message;
    if (content instanceof Write write) {
      write.records().forEach(this::onGiven);
      onReadPoint(write.durable().lsn());
    } else if (content instanceof Ack ack) {
      onAck(ack);
    } else if (content instanceof Advance advance) {
      onReadPoint(advance.to().lsn());
    } else if (content instanceof Durable told) {
      onReadPoint(told.durable().lsn());
    } else if (content instanceof ReadPage read) {
      onDurable(read.tail());
    } else if (content instanceof PageRead read && read.outcome() == Outcome.FOUND) {
      boolean right = Arrays.equals(read.image(), page(read.page(), read.tail()));
      require(right, "a segment serves a page as the log makes it", read);
    } else if (content instanceof Configured told) {
      onConfiguration(told.configuration());
    }
  }

  private void onGiven(RedoRecord record) {
    RedoRecord first = given.computeIfAbsent(record.lsn(), lsn -> record);
    boolean same =
        first.previous() == record.previous()
            && first.page() == record.page()
            && Arrays.equals(first.change().runs(), record.change().runs());
    require(same, "an LSN is given once", record);
  }

  private void onAck(Ack ack) {
    Ack before = lastAck.put(ack.segment(), ack);
    if (before != null) {
      require(ack.epoch() >= before.epoch(), "a segment stays fenced", ack);
      Long kept = ofGroup(ack.group()).floor(before.scl());
      long min = ack.epoch() == before.epoch() ? before.scl() : kept == null ? 0 : kept;
      require(ack.scl() >= min, "a segment keeps what it has acknowledged", before + " " + ack);
    }
    highestAck
        .computeIfAbsent(ack.group(), group -> new HashMap<>())
        .merge(ack.segment(), ack.scl(), Math::max);
  }

  private void onConfiguration(Configuration now) {
    Configuration before = configuration;
    if (now.version() <= before.version()) {
      return;
    }
    configuration = now;
    if (!now.epoch().open()
        && now.epoch().cut().lsn() > before.epoch().cut().lsn()
        && now.epoch().cut().lsn() == now.epoch().firstLsn()) {
      onLossAccepted(now.epoch().annulled().get(now.epoch().annulled().size() - 1));
    }
    if (now.epoch().open() && now.epoch().number() > before.epoch().number()) {
      long cut = now.epoch().cut().lsn();
      require(cut >= durableLsn(), "a recovery keeps all that was durable", now.epoch());
      onReadPoint(cut);
      count.accept("recoveries");
      if (given.values().stream().anyMatch(record -> record.previous() == cut)) {
        count.accept("recoveries that annulled records");
      }
    }
    for (ProtectionGroup group : before.groups()) {
      for (Joiner joiner : group.joiners()) {
        if (now.group(group.number()).members().contains(joiner.copy())) {
          count.accept("replaced segments");
        }
      }
    }
  }

  /**
   * The log becomes the chain of records that ends before the range, under the range's last LSN.
   */
  private void onLossAccepted(Epoch.Range range) {
    ArrayDeque<RedoRecord> kept = new ArrayDeque<>();
    for (long at = range.after(); at > 0; at = given.get(at).previous()) {
      kept.addFirst(given.get(at));
    }
    require(kept.isEmpty() || kept.getLast().ends(), "a loss takes whole transactions", range);
    durable.clear();
    durableOfGroup.clear();
    versions.clear();
    kept.forEach(this::apply);
    durable.put(range.through(), kept.peekLast());
    givenUp.add(range);
  }

  /** A node that has not yet heard of an accepted loss still speaks of such LSNs. */
  private boolean isGivenUp(long lsn) {
    return givenUp.stream().anyMatch(range -> range.after() < lsn && lsn < range.through());
  }

  /** Somebody takes the state at this LSN for durable. */
  void onReadPoint(long lsn) {
    onDurable(lsn);
    RedoRecord last = durable.get(lsn);
    require(last == null || last.ends(), "a read point is the end of a transaction", lsn);
  }

  private void onDurable(long lsn) {
    if (isGivenUp(lsn)) {
      return;
    }
    ArrayDeque<RedoRecord> fresh = new ArrayDeque<>();
    long at = lsn;
    while (at > durableLsn() && given.containsKey(at)) {
      fresh.addFirst(given.get(at));
      at = given.get(at).previous();
    }
    boolean continues = fresh.isEmpty() ? at == 0 || durable.containsKey(at) : at == durableLsn();
    require(continues, "there is one durable log, and it has no hole", lsn);
    fresh.forEach(this::append);
  }

  private void append(RedoRecord record) {
    long copies =
        highestAck.getOrDefault(groupOf(record), Map.of()).values().stream()
            .filter(scl -> scl >= record.lsn())
            .count();
    require(copies >= 4, "what is durable is on four segments", record);
    apply(record);
  }

  private int groupOf(RedoRecord record) {
    Layout layout = configuration.layout();
    return (int) (record.page() / layout.rangePages() % layout.groups());
  }

  private void apply(RedoRecord record) {
    byte[] image = page(record.page(), record.lsn()).clone();
    record.change().applyTo(image);
    versions.computeIfAbsent(record.page(), page -> new TreeMap<>()).put(record.lsn(), image);
    durable.put(record.lsn(), record);
    ofGroup(groupOf(record)).add(record.lsn());
  }

  private NavigableSet<Long> ofGroup(int group) {
    return durableOfGroup.computeIfAbsent(group, number -> new TreeSet<>());
  }
}
