package dev.troupe.shards;

import dev.troupe.raft.kv.ReplyWalk;
import dev.troupe.shards.GroupsModel.Add;
import dev.troupe.shards.GroupsModel.Take;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Producers and the consumers of a group on pairs of streams. Each node is a consumer. */
final class GroupLoad extends QueueLoad {
  /** More than a run reaches even if no operation is answered. */
  private static final int PAIRS = 60;

  GroupLoad(StoreWorld world, SimulatedHubs hubs) {
    super(world, hubs, new GroupsModel(), new GroupsModel.Read());
    byte[] create =
        Said.multi(
            IntStream.range(0, 2 * PAIRS)
                .mapToObj(QueueLoad::key)
                .flatMap(GroupLoad::setUp)
                .toArray(byte[][]::new));
    world.until("the groups exist", () -> world.call("n1", create), reply -> reply[0] == '*');
  }

  /** A known consumer waits by reads alone; n3 is new, and so begins with a write. */
  private static Stream<byte[]> setUp(String key) {
    return Stream.of(
        command("xgroup", "create", key, "g", "0", "mkstream"),
        command("xgroup", "createconsumer", key, "g", "n1"),
        command("xgroup", "createconsumer", key, "g", "n2"));
  }

  private static byte[] line(String words) {
    return command(words.split(" ", -1));
  }

  @Override
  void step(String node, int pair, int first, String element) {
    String one = key(2 * pair + first);
    String other = key(2 * pair + 1 - first);
    boolean both = sim.random().nextInt(3) == 0;
    List<Integer> streams = both ? List.of(first, 1 - first) : List.of(first);
    byte[] take =
        line(
            "xreadgroup group g %s count 1 block %s streams %s"
                .formatted(
                    node,
                    100 * sim.random().nextInt(1, 9),
                    both ? one + " " + other + " > >" : one + " >"));
    byte[] add = both ? Said.multi(add(one, element), add(other, element)) : add(one, element);
    int index = sim.random().nextInt(3);
    switch (sim.random().nextInt(12)) {
      case 0, 1, 2, 3 -> record(node, pair, new Add(streams, element), send(node, add));
      case 4 -> record(node, pair, new Take(streams, node), send(node, take));
      case 5, 6, 7 -> record(node, pair, new Take(streams, node), block(node, take));
      case 8, 9 ->
          record(
              node,
              pair,
              new GroupsModel.Ack(first, index),
              send(node, command("xack", one, "g", "0-" + (index + 1))));
      case 10 ->
          record(
              node,
              pair,
              new GroupsModel.Claim(first, node),
              send(node, command("xautoclaim", one, "g", node, "0", "0", "count", "1")));
      default -> record(node, pair, new GroupsModel.Read(), world.call(node, read(pair)));
    }
  }

  private static byte[] add(String key, String element) {
    return command("xadd", key, "0-*", "f", element);
  }

  @Override
  byte[] read(int pair) {
    return Said.multi(
        Stream.of(key(2 * pair), key(2 * pair + 1))
            .flatMap(key -> Stream.of("xrange " + key + " - +", "xpending " + key + " g - + 99"))
            .map(GroupLoad::line)
            .toArray(byte[][]::new));
  }

  @Override
  String output(Object input, byte[] reply) {
    if (input instanceof GroupsModel.Ack) {
      return Said.shown(reply);
    }
    List<String> output = input instanceof GroupsModel.Read ? contents(reply) : elements(reply);
    if (input instanceof GroupsModel.Claim && !output.isEmpty()) {
      world.count("claims");
    }
    return output.isEmpty() ? null : String.join(" ", output);
  }

  private static List<String> contents(byte[] reply) {
    List<String> output = new ArrayList<>();
    List<byte[]> replies = ReplyWalk.elements(reply);
    for (int i = 0; i < replies.size(); i += 2) {
      output.addAll(elements(replies.get(i)));
      for (byte[] pending : ReplyWalk.elements(replies.get(i + 1))) {
        output.add(Said.shown(pending) + " " + Said.shown(ReplyWalk.elements(pending).get(3)));
      }
    }
    return output;
  }

  private static List<String> elements(byte[] reply) {
    return Stream.of(Said.shown(reply).split(" ", -1))
        .filter(word -> word.matches("e[0-9]+"))
        .toList();
  }

  @Override
  List<?> ofEachKey(Object input) {
    return input instanceof Take take
        ? take.streams().stream().map(stream -> new Take(List.of(stream), take.consumer())).toList()
        : List.of();
  }
}
