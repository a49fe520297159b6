package dev.troupe.shards;

import dev.troupe.kryo.KryoMessage;
import java.util.Collections;
import java.util.List;

/**
 * Which group is to serve each shard.
 *
 * @param groups those that have joined, in that order
 * @param owners by shard
 */
public record ShardConfiguration(int number, List<String> groups, List<String> owners)
    implements KryoMessage {

  public static final ShardConfiguration FIRST =
      new ShardConfiguration(
          0, List.of(Shards.FIRST_GROUP), Collections.nCopies(Shards.COUNT, Shards.FIRST_GROUP));

  public ShardConfiguration {
    groups = List.copyOf(groups);
    owners = List.copyOf(owners);
  }

  public int shardsOf(String group) {
    return Collections.frequency(owners, group);
  }
}
