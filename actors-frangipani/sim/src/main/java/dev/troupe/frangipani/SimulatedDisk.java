package dev.troupe.frangipani;

import dev.troupe.frangipani.petal.BlockKey;
import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.SimulatedLabels;
import dev.troupe.frangipani.petal.Version;
import dev.troupe.frangipani.petal.store.BlockStore;
import dev.troupe.testkit.sim.SimFiles;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A Petal server's store that outlives its crashes, and fails or fills up with the node's simulated
 * disk.
 */
final class SimulatedDisk {
  /** So many commits can be lost. */
  static final int REMEMBERED = 40;

  final NavigableMap<BlockKey, Version> versions = new TreeMap<>();
  final long number;
  long capacity = 1L << 30;
  Runnable whenRefused = () -> {};
  boolean wasGivenDamage;
  long commits;
  long epoch;

  /** The stamps of all versions that it has ever had. */
  final Set<Long> committed = new HashSet<>();

  private final SimulatedLabels labels;

  /** For each recent commit, the latest first, the changes that take it back. */
  private final Deque<List<Version>> undo = new ArrayDeque<>();

  private long used;
  private long digest;

  SimulatedDisk(long number) {
    this.number = number;
    labels = new SimulatedLabels(number);
  }

  BlockStore open(SimFiles files) throws IOException {
    files.syncFolder();
    Optional<String> loss = labels.loss(digest);
    if (loss.isPresent()) {
      whenRefused.run();
      throw new IOException(loss.get());
    }
    labels.write();
    return new BlockStore() {
      private long entered;

      @Override
      public long epoch() {
        return epoch;
      }

      @Override
      public void enter(long next) {
        entered = next;
      }

      @Override
      public long disk() {
        return number;
      }

      @Override
      public void scan(KeyRange range, Predicate<Version> visitor) {
        for (Version version : versions.subMap(range.from(), range.to()).values()) {
          if (!visitor.test(version.with(null))) {
            return;
          }
        }
      }

      @Override
      public byte[] read(Version version) {
        Version stored = versions.get(version.key());
        return stored == null || stored.stamp() != version.stamp() ? null : stored.bytes();
      }

      /** It may fail, or the node stand still, before and after it takes effect. */
      @Override
      public List<Version> write(Collection<Version> changes) throws IOException {
        files.write("petal", new byte[0]);
        if (changes.stream().mapToLong(Version::length).sum() > free()) {
          throw new IOException("No space left on device");
        }
        List<Version> replaced = commit(changes);
        epoch = entered;
        files.syncFolder();
        labels.write();
        return replaced;
      }

      @Override
      public long free() {
        return files.isFull() ? 0 : capacity - used;
      }

      @Override
      public void close() {}
    };
  }

  private List<Version> commit(Collection<Version> changes) {
    wasGivenDamage |= changes.stream().anyMatch(change -> change.bytes() == null);
    List<Version> before = changes.stream().map(this::replace).toList();
    commits++;
    changes.forEach(change -> committed.add(change.stamp()));
    labels.commit(digest);
    undo.addFirst(before);
    if (undo.size() > REMEMBERED) {
      undo.removeLast();
    }
    return before.stream().filter(old -> !old.isRemoval()).toList();
  }

  /** Returns the change that takes this one back. */
  private Version replace(Version change) {
    Version old =
        Objects.requireNonNullElse(
            change.isRemoval() ? versions.remove(change.key()) : versions.put(change.key(), change),
            new Version(change.key(), 0, 0, new byte[0]));
    used += change.length() - old.length();
    digest += change.stamp() - old.stamp();
    return old;
  }

  /** The slots of those versions cannot be read, until the versions are written again. */
  void spoil(Predicate<Version> hit) {
    versions.replaceAll((key, version) -> hit.test(version) ? version.with(null) : version);
  }

  boolean hasDamage() {
    return versions.values().stream()
        .anyMatch(version -> version.length() > 0 && version.bytes() == null);
  }

  /**
   * The map loses its last commits, as with a cut log.
   *
   * @param keepsHeader as when a later log is whole
   */
  void loseCommits(int max, boolean keepsHeader) {
    int lost = Math.min(max, undo.size());
    for (int i = 0; i < lost; i++) {
      undo.remove().forEach(this::replace);
    }
    if (!keepsHeader) {
      labels.goBack(lost, digest);
    }
  }

  /** The stamps of one partition. */
  List<Long> stamps(PetalMap map, int partition) {
    return versions.values().stream()
        .filter(version -> map.partitionOf(version.key().block()) == partition)
        .map(Version::stamp)
        .toList();
  }
}
