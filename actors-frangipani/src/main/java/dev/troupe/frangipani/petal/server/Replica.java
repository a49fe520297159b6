package dev.troupe.frangipani.petal.server;

import dev.troupe.frangipani.petal.BlockKey;
import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.frangipani.petal.Version;
import dev.troupe.frangipani.petal.store.BlockStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Collectors;

/**
 * A store, seen as blocks with their versions, and the digests of its stripes. On the disk's
 * thread.
 */
public final class Replica {
  /**
   * The first blocks of a range.
   *
   * @param blocks for each of them all its versions, the oldest first
   */
  record Page(List<List<Version>> blocks, KeyRange rest) {}

  private final BlockStore store;
  private final long[] digests = new long[Blocks.STRIPES];
  private final AtomicLongArray used = new AtomicLongArray(Blocks.STRIPES);
  private long generationAtStart;

  public Replica(BlockStore store) throws IOException {
    this.store = store;
    store.scan(
        KeyRange.ALL,
        version -> {
          count(version, 1);
          generationAtStart = Math.max(generationAtStart, version.key().generation());
          return true;
        });
  }

  void write(Collection<Version> versions) throws IOException {
    store.write(versions).forEach(replaced -> count(replaced, -1));
    versions.forEach(version -> count(version, 1));
  }

  /** The highest of the versions with which the store was opened. */
  long generationAtStart() {
    return generationAtStart;
  }

  public void tick() throws IOException {
    store.tick();
  }

  private void count(Version version, long sign) {
    digests[version.key().stripe()] ^= version.stamp();
    used.addAndGet(version.key().stripe(), sign * version.length());
  }

  /** Any thread may ask. */
  long used(KeyRange stripes) {
    long sum = 0;
    for (int stripe = stripes.from().stripe(); stripe < stripes.to().stripe(); stripe++) {
      sum += used.get(stripe);
    }
    return sum;
  }

  Map<Integer, Long> digests(KeyRange stripes) {
    Map<Integer, Long> found = new TreeMap<>();
    for (int stripe = stripes.from().stripe(); stripe < stripes.to().stripe(); stripe++) {
      if (digests[stripe] != 0) {
        found.put(stripe, digests[stripe]);
      }
    }
    return found;
  }

  /** At most {@link Blocks#BATCH_BLOCKS}. */
  public List<Version> index(KeyRange range) throws IOException {
    List<Version> found = new ArrayList<>();
    store.scan(range, version -> found.add(version) && found.size() < Blocks.BATCH_BLOCKS);
    return found;
  }

  Page page(KeyRange range) throws IOException {
    List<Version> index = index(range);
    List<List<Version>> blocks =
        new ArrayList<>(
            index.stream()
                .collect(
                    Collectors.groupingBy(
                        version -> version.key().block(), LinkedHashMap::new, Collectors.toList()))
                .values());
    // The last block of a full page may have further versions.
    BlockKey next =
        index.size() < Blocks.BATCH_BLOCKS
            ? range.to()
            : blocks.remove(blocks.size() - 1).get(0).key();
    return new Page(blocks, range.startingAt(next));
  }

  /** The first of the blocks, as many as fit into a message, as they were in that generation. */
  List<Version> read(List<Long> blocks, long generation) throws IOException {
    List<Version> found = new ArrayList<>();
    for (int i = 0, bytes = 0; i < blocks.size() && bytes < Blocks.BATCH_BYTES; i++) {
      long block = blocks.get(i);
      List<Version> versions = index(KeyRange.block(block));
      found.add(
          VersionRules.visible(versions, generation)
              .orElseGet(() -> Version.removal(BlockKey.of(block, 0))));
      bytes += found.get(i).length();
    }
    return load(found);
  }

  public List<Version> load(List<Version> versions) throws IOException {
    List<Version> loaded = new ArrayList<>();
    for (Version version : versions) {
      loaded.add(version.with(version.length() == 0 ? new byte[0] : store.read(version)));
    }
    return loaded;
  }
}
