package dev.troupe.mapreduce.streaming;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.api.Partitioner;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Gives a key the partition that Hadoop's HashPartitioner or KeyFieldBasedPartitioner would, so
 * that each output file has the same keys as there.
 */
final class HadoopPartitioner implements Partitioner<byte[]> {
  static final String LEADING_FIELDS = "num.key.fields.for.partition";

  private KeyOrder order;
  private Optional<List<KeyField>> fields;
  private byte[] separator;

  /** The parts of a key that KeyFieldBasedPartitioner is to hash; empty for HashPartitioner. */
  static Optional<List<KeyField>> fields(StreamSettings settings) {
    String name = settings.get(StreamingJob.PARTITIONER, "HashPartitioner");
    if (StreamSettings.namesClass(name, "HashPartitioner")) {
      return Optional.empty();
    } else if (!StreamSettings.namesClass(name, "KeyFieldBasedPartitioner")) {
      throw new IllegalArgumentException(
          "the partitioner must be KeyFieldBasedPartitioner or HashPartitioner, not " + name);
    } else if (settings.find(LEADING_FIELDS).isPresent()) {
      long count = settings.number(LEADING_FIELDS, 0);
      return Optional.of(KeyField.parse(LEADING_FIELDS, count < 1 ? "" : "-k1," + count));
    }
    String options = settings.get(StreamSettings.PARTITIONER_OPTIONS, "");
    return Optional.of(KeyField.parse(StreamSettings.PARTITIONER_OPTIONS, options));
  }

  @Override
  public void begin(Parameters parameters) {
    StreamSettings settings = new StreamSettings(parameters);
    order = new KeyOrder(settings);
    fields = fields(settings);
    separator = settings.keyFieldSeparator();
  }

  @Override
  public int partition(byte[] encoded, int partitions) {
    return partitions == 1 ? 0 : (hash(order.decode(encoded)) & Integer.MAX_VALUE) % partitions;
  }

  private int hash(byte[] key) {
    if (fields.isEmpty()) {
      return Arrays.hashCode(key);
    } else if (fields.get().isEmpty()) {
      return new String(key, StandardCharsets.UTF_8).hashCode();
    }
    int hash = 0;
    for (KeyField field : fields.get()) {
      byte[] part = field.cut(key, separator);
      for (int i = 0; part != null && i < part.length; i++) {
        hash = 31 * hash + part[i];
      }
    }
    return hash;
  }
}
