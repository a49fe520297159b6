package dev.troupe.frangipani.petal.server;

import dev.troupe.frangipani.petal.BlockKey;
import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.frangipani.petal.PetalMessage.Apply;
import dev.troupe.frangipani.petal.PetalMessage.Index;
import dev.troupe.frangipani.petal.PetalMessage.Result;
import dev.troupe.frangipani.petal.Server;
import dev.troupe.frangipani.petal.Version;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes one member's copy of a partition equal to the primary's. Only stripes whose digests differ
 * are compared. Writes may come between two steps: they go to both.
 */
final class CatchUp {
  private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);

  private final Members members;
  private final Server primary;
  private final Server member;
  private final Deque<KeyRange> differing = new ArrayDeque<>();
  private boolean metLoss;

  CatchUp(Members members, Server primary, Server member, Map<Long, Result> digests) {
    this.members = members;
    this.primary = primary;
    this.member = member;
    Map<Integer, Long> own = digests.get(primary.disk()).digests();
    Map<Integer, Long> other = digests.get(member.disk()).digests();
    Stream.concat(own.keySet().stream(), other.keySet().stream())
        .distinct()
        .filter(stripe -> !Objects.equals(own.get(stripe), other.get(stripe)))
        .forEach(stripe -> differing.add(KeyRange.stripes(stripe, stripe + 1)));
  }

  boolean isDone() {
    return differing.isEmpty();
  }

  /**
   * A joining server would take the place of a replica that is down, and that one may have the last
   * good copy of a block.
   */
  boolean waits() {
    return metLoss && members.awaitReplica();
  }

  /** Copies what fits into one message. */
  void step(Runnable then) {
    KeyRange range = differing.remove();
    members.ask(
        List.of(primary, member),
        new Index(range),
        indexes -> {
          Map<BlockKey, Version> other = new TreeMap<>();
          indexes.get(member.disk()).versions().forEach(found -> other.put(found.key(), found));
          List<Version> changes = compare(range, indexes.get(primary.disk()).versions(), other);
          members.load(
              replica -> replica.load(changes), loaded -> pass(range, loaded, other, then));
        });
  }

  private void pass(
      KeyRange range, List<Version> changes, Map<BlockKey, Version> other, Runnable then) {
    List<BlockKey> lost =
        changes.stream().filter(change -> change.bytes() == null).map(Version::key).toList();
    if (lost.isEmpty()) {
      send(changes, then);
    } else if (members.backups.contains(member)) {
      takeOver(
          lost.stream().map(key -> other.getOrDefault(key, Version.removal(key))).toList(),
          changes,
          then);
    } else if (members.awaitReplica()) {
      LOG.warn(
          "{} blocks have no good copy; their partition waits for a server that is down",
          lost.size());
      metLoss = true;
      differing.addFirst(range);
      then.run();
    } else {
      send(changes, then);
    }
  }

  /**
   * Replicas differ only by writes that were never acknowledged, so either version is right. Where
   * the primary's is lost, all take the backup's.
   */
  private void takeOver(List<Version> ofBackup, List<Version> changes, Runnable then) {
    members.fetch(
        ofBackup,
        (good, lacking) ->
            members.apply(
                List.copyOf(good.values()),
                () ->
                    send(
                        changes.stream().filter(change -> !good.containsKey(change.key())).toList(),
                        then)));
  }

  private void send(List<Version> changes, Runnable then) {
    members.ask(List.of(member), new Apply(changes), answers -> then.run());
  }

  private List<Version> compare(KeyRange range, List<Version> own, Map<BlockKey, Version> other) {
    TreeMap<BlockKey, Version> wanted = new TreeMap<>();
    other.keySet().forEach(key -> wanted.put(key, Version.removal(key)));
    own.forEach(version -> wanted.put(version.key(), version));
    other.forEach(wanted::remove);
    BlockKey end =
        Collections.min(List.of(end(range, own), end(range, List.copyOf(other.values()))));
    List<Version> changes = new ArrayList<>();
    int bytes = 0;
    for (Version change : wanted.headMap(end).values()) {
      if (bytes >= Blocks.BATCH_BYTES) {
        end = change.key();
        break;
      }
      changes.add(change);
      // The member's version may have to travel in its place.
      bytes +=
          change.isRemoval()
              ? 0
              : Math.max(change.length(), other.getOrDefault(change.key(), change).length());
    }
    if (!end.equals(range.to())) {
      differing.addFirst(range.startingAt(end));
    }
    return changes;
  }

  /** How far an index tells of the range. */
  private static BlockKey end(KeyRange range, List<Version> index) {
    return index.size() < Blocks.BATCH_BLOCKS
        ? range.to()
        : index.get(index.size() - 1).key().next();
  }
}
