package dev.troupe.shards;

import dev.troupe.kryo.KryoMessage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Where the shards are, on their way to the latest configuration.
 *
 * @param places by shard
 * @param transfers the next one of each shard that still has to move
 * @param founders the first members of each group that a join has made, with their addresses
 */
public record Placement(
    ShardConfiguration latest,
    List<Place> places,
    List<Transfer> transfers,
    Map<String, Map<String, String>> founders)
    implements KryoMessage {

  public static final Placement FIRST =
      new Placement(
          ShardConfiguration.FIRST,
          Collections.nCopies(Shards.COUNT, new Place(Shards.FIRST_GROUP, 0)),
          List.of(),
          Map.of());

  /** The group that has a shard, and the number of the configuration that gave it. */
  public record Place(String group, int number) implements KryoMessage {}

  /** The configuration of this number moves a shard. */
  public record Transfer(int shard, int number, String from, String to) implements KryoMessage {}

  /** All groups that have ever joined. */
  public SortedSet<String> allGroups() {
    SortedSet<String> all = new TreeSet<>(founders.keySet());
    all.add(Shards.FIRST_GROUP);
    return all;
  }
}
