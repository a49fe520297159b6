package dev.troupe.mapreduce.task.sort;

import dev.troupe.mapreduce.task.type.ByteSink;

/** The buffer of a job without a combiner: each pair behind the one before it. */
final class PlainBuffer implements PairBuffer {

  /** Further bytes of a pair the processor fetches ahead by itself. */
  private static final int PREFETCHED_BYTES = 128;

  private final int limit;
  private final Arena arena;
  private final KeyIndex index;

  PlainBuffer(SortSettings settings) {
    limit = settings.bufferBytes();
    arena = new Arena(limit);
    index = new KeyIndex(arena, settings.partitions());
  }

  @Override
  public boolean add(ByteSink key, ByteSink value, int hash, int partition) {
    int size = Math.addExact(Items.size(key.length()), Items.size(value.length()));
    if (arena.bytesWith(size) + index.bytesWithAnother() > limit && index.size() > 0) {
      return false;
    }
    int place = arena.allocate(size);
    byte[] page = arena.page(place);
    int at = Items.put(page, Arena.offset(place), Items.KEY, key.array(), 0, key.length());
    Items.put(page, at, Items.VALUE, value.array(), 0, value.length());
    index.add(partition, place);
    return true;
  }

  @Override
  public void writeTo(RunWriter out) {
    index.sort();
    int usualBytes = (int) Math.min(PREFETCHED_BYTES, arena.bytesWith(0) / (index.size() + 1));
    for (int from = 0; from < index.size(); from += KeyIndex.PREFETCHED) {
      int to = index.prefetch(from, 0, usualBytes);
      for (int rank = from; rank < to; rank++) {
        write(rank, out);
      }
    }
    arena.release();
  }

  private void write(int rank, RunWriter out) {
    int place = index.place(rank);
    byte[] page = arena.page(place);
    int key = Arena.offset(place);
    int value = key + Items.size(Items.length(page, key));
    int end = value + Items.size(Items.length(page, value));
    out.skipTo(index.partition(rank));
    out.items(page, index.repeats(rank) ? value : key, end);
  }
}
