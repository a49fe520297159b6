package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.sort.MergedSegments;
import dev.troupe.mapreduce.task.sort.PairSorter;
import dev.troupe.mapreduce.task.sort.Run;
import dev.troupe.mapreduce.task.sort.SortSettings;
import dev.troupe.mapreduce.task.sort.Values;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.BytesCodec;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.Codecs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/** Sorts pairs on the local disk, as the shuffle would have. */
public final class SpilledPairs implements Pairs {
  private static final int FAN_IN = 32;

  private final Task task;
  private final ByteSink key = Task.unboundedSink();
  private final ByteSink emitted = Task.unboundedSink();
  private SortSettings settings;

  /** Null without a pair. */
  private PairSorter sorter;

  public SpilledPairs(Task task) {
    this.task = task;
  }

  boolean isEmpty() {
    return sorter == null;
  }

  @Override
  public void add(ByteSink group, ByteSink order, ByteSink value) {
    add(group.array(), group.length(), order.array(), order.length(), value);
  }

  /** Takes a pair as {@link Task#emit} does. */
  public void add(ShuffleKey pair, byte[] value) {
    emitted.clear();
    emitted.put(value, 0, value.length);
    add(pair.group(), pair.group().length, pair.order(), pair.order().length, emitted);
  }

  private void add(byte[] group, int groupLength, byte[] order, int orderLength, ByteSink value) {
    if (sorter == null) {
      begin();
    }
    key.clear();
    BytesCodec.escape(group, groupLength, key);
    key.put(order, 0, orderLength);
    sorter.addTo(0, key, value);
  }

  private void begin() {
    try {
      Path folder = Files.createTempDirectory(task.scratch(), "groups-");
      int bytes = (int) (task.memory() / 8);
      settings = new SortSettings(folder, 1, bytes, FAN_IN, false, read -> task.alive());
      sorter = new PairSorter(settings, null);
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  /** Shows each group with its values, and tells how many bytes have gone through the disk. */
  public long passTo(Shuffle.Receiver receiver) {
    if (sorter == null) {
      return 0;
    }
    Run run = sorter.finish(settings.folder().resolve("sorted"));
    try (MergedSegments sorted = new MergedSegments(List.of(run), settings)) {
      Groups groups = new Groups(sorted);
      while (groups.group != null) {
        groups.current = groups.group;
        receiver.group(new ShuffleKey(groups.current, ShuffleKey.none()), groups);
        while (groups.hasNext()) {
          groups.advance();
        }
      }
    }
    return run.length() + sorter.spilledBytes();
  }

  /** The values of the current group. It stands at the value that comes next. */
  private static final class Groups implements Iterator<byte[]> {
    private final Codec<byte[]> parts = Codecs.of(byte[].class);
    private final MergedSegments sorted;
    private byte[] current;

    /** That of the next value; null after the last. */
    private byte[] group;

    Groups(MergedSegments sorted) {
      this.sorted = sorted;
      advance();
    }

    void advance() {
      while (group == null || !sorted.values().next()) {
        if (!sorted.nextKey()) {
          group = null;
          return;
        }
        group = parts.readPart(new ByteSource(sorted.key().array()));
      }
    }

    @Override
    public boolean hasNext() {
      return Arrays.equals(group, current);
    }

    @Override
    public byte[] next() {
      Values values = sorted.values();
      byte[] value =
          Arrays.copyOfRange(values.array(), values.offset(), values.offset() + values.length());
      advance();
      return value;
    }
  }
}
