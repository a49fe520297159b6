package dev.troupe.aurora.volume.instance;

import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.Point;
import dev.troupe.aurora.volume.RedoRecord;
import dev.troupe.aurora.volume.VolumeMessage.Surveyed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** Where a new writer ends the log (§4.3), from what the fenced segments have told it. */
final class RecoveryRules {
  /** The last end of a transaction before the first hole, and the records up to it. */
  record Outcome(Point durable, List<RedoRecord> kept, Point cut) {}

  private final NavigableMap<Long, RedoRecord> found = new TreeMap<>();
  private final Map<Long, Long> toldThrough = new HashMap<>();
  private final Set<Long> finished = new HashSet<>();
  private Point durable;

  RecoveryRules(Point lastCut) {
    durable = lastCut;
  }

  /** Where the segment's next answer is to begin; empty when it has told all. */
  OptionalLong next(long segment) {
    return finished.contains(segment)
        ? OptionalLong.empty()
        : OptionalLong.of(toldThrough.getOrDefault(segment, 0L));
  }

  /** False for an answer that has come before. */
  boolean take(Surveyed answer) {
    if (!next(answer.segment()).equals(OptionalLong.of(answer.after()))) {
      return false;
    }
    durable = durable.orLater(answer.durable());
    for (RedoRecord record : answer.records()) {
      found.putIfAbsent(record.lsn(), record);
      toldThrough.put(answer.segment(), record.lsn());
    }
    if (!answer.more()) {
      finished.add(answer.segment());
    }
    return true;
  }

  /**
   * Empty until a read quorum of each group has told all. Then one of them has each record that was
   * committed, and the old writer can commit no other.
   */
  Optional<Outcome> outcome(Configuration configuration) {
    if (!configuration.groups().stream().allMatch(it -> it.isReadQuorum(finished::contains))) {
      return Optional.empty();
    }
    List<RedoRecord> chain = new ArrayList<>();
    int whole = 0;
    long last = durable.lsn();
    for (RedoRecord record : found.tailMap(last, false).values()) {
      if (record.previous() != last) {
        break;
      }
      chain.add(record);
      last = record.lsn();
      whole = record.ends() ? chain.size() : whole;
    }
    List<RedoRecord> kept = chain.subList(0, whole);
    return Optional.of(new Outcome(durable, kept, durable.after(kept, configuration.layout())));
  }
}
