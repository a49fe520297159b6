package dev.troupe.mapreduce.jobs;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.api.Partitioner;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.Codecs;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/**
 * Gives each reduce task a range of keys, so that the output files one after the other are sorted.
 * The bounds are taken from a sample of the input before the job starts.
 */
public final class RangePartitioner<K> implements Partitioner<K> {

  /** The parameter that has the bounds. */
  public static final String BOUNDS = "partitioner.bounds";

  private final ByteSink bytes = new ByteSink(Integer.MAX_VALUE - 8);
  private byte[][] bounds = {};
  private Codec<Object> codec;

  /** The parameter's value for these bounds, which are sorted beginnings of keys, as bytes. */
  public static String parameter(List<byte[]> bounds) {
    return bounds.stream()
        .map(Base64.getEncoder()::encodeToString)
        .collect(Collectors.joining(","));
  }

  @Override
  public void begin(Parameters parameters) {
    String value = parameters.get(BOUNDS);
    if (!value.isEmpty()) {
      bounds = Stream.of(value.split(",")).map(Base64.getDecoder()::decode).toArray(byte[][]::new);
    }
  }

  @Override
  public int partition(K key, int partitions) {
    if (codec == null) {
      codec = Codecs.ofKey(key.getClass());
    }
    bytes.clear();
    codec.write(key, bytes);
    return partitionOfBytes(bytes, partitions);
  }

  /** The same for a key that is bytes already. */
  @InternalApi
  public int partitionOfBytes(ByteSink key, int partitions) {
    int low = 0;
    int high = Math.min(bounds.length, partitions - 1);
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (isBefore(key, bounds[middle])) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  private static boolean isBefore(ByteSink key, byte[] bound) {
    return Arrays.compareUnsigned(key.array(), 0, key.length(), bound, 0, bound.length) < 0;
  }
}
