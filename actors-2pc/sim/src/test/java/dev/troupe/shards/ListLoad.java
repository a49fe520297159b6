package dev.troupe.shards;

import dev.troupe.raft.kv.Resp;
import java.util.List;

/** Producers and workers on pairs of lists. */
final class ListLoad extends QueueLoad {
  ListLoad(StoreWorld world, SimulatedHubs hubs) {
    super(world, hubs, new ListsModel(), new ListsModel.Read());
  }

  @Override
  void step(String node, int pair, int first, String element) {
    String one = key(2 * pair + first);
    String other = key(2 * pair + 1 - first);
    String seconds = "0." + sim.random().nextInt(1, 9);
    List<Integer> both = List.of(first, 1 - first);
    switch (sim.random().nextInt(12)) {
      case 0, 1, 2 ->
          record(
              node,
              pair,
              new ListsModel.Push(List.of(first), element),
              send(node, command("rpush", one, element)));
      case 3 ->
          record(
              node,
              pair,
              new ListsModel.Push(both, element),
              send(
                  node,
                  Said.multi(command("rpush", one, element), command("rpush", other, element))));
      case 4 ->
          record(node, pair, new ListsModel.Pop(List.of(first)), send(node, command("lpop", one)));
      case 5 ->
          record(
              node,
              pair,
              new ListsModel.Pop(both),
              send(node, command("lmpop", "2", one, other, "left")));
      case 6 ->
          record(
              node,
              pair,
              new ListsModel.Move(first),
              send(node, command("lmove", one, other, "left", "right")));
      case 7 ->
          record(
              node,
              pair,
              new ListsModel.Move(first),
              block(node, command("blmove", one, other, "left", "right", seconds)));
      case 8, 9 ->
          record(
              node,
              pair,
              new ListsModel.Pop(List.of(first)),
              block(node, command("blpop", one, seconds)));
      case 10 ->
          record(
              node,
              pair,
              new ListsModel.Pop(both),
              block(node, command("blpop", one, other, seconds)));
      default -> record(node, pair, new ListsModel.Read(), world.call(node, read(pair)));
    }
  }

  @Override
  byte[] read(int pair) {
    return Said.multi(
        command("lrange", key(2 * pair), "0", "-1"),
        command("lrange", key(2 * pair + 1), "0", "-1"));
  }

  @Override
  String output(Object input, byte[] reply) {
    String shown = Said.shown(reply);
    if (input instanceof ListsModel.Push || Resp.isNull(reply)) {
      return null;
    }
    return input instanceof ListsModel.Read ? shown : shown.substring(shown.lastIndexOf(' ') + 1);
  }

  @Override
  List<?> ofEachKey(Object input) {
    return input instanceof ListsModel.Pop pop
        ? pop.lists().stream().map(list -> new ListsModel.Pop(List.of(list))).toList()
        : List.of();
  }
}
