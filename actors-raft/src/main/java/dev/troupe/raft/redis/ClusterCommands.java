package dev.troupe.raft.redis;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.Slots;
import dev.troupe.raft.redis.SlotMap.Node;
import dev.troupe.raft.redis.SlotMap.Range;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What clients of Redis Cluster ask. Any node serves any key, so a redirection only spares a hop,
 * and goes only to connections that have asked for the map.
 */
final class ClusterCommands {
  private ClusterCommands() {}

  private static SlotMap map(RedisConnection connection) throws CommandException {
    return connection
        .front()
        .slotMap()
        .orElseThrow(() -> new CommandException("ERR This instance has cluster support disabled"));
  }

  static void cluster(RedisConnection connection, RespCommand c) throws CommandException {
    connection.reply(answer(connection, c));
  }

  static byte[] answer(RedisConnection connection, RespCommand c) throws CommandException {
    SlotMap map = map(connection);
    String what = c.excerpt(1).toLowerCase(Locale.ROOT);
    connection.client().followsRedirects |= Set.of("slots", "shards", "nodes").contains(what);
    return switch (what) {
      case "slots" -> Resp.array(map.ranges().stream().map(ClusterCommands::slots).toList());
      case "shards" -> Resp.array(map.nodes().stream().map(node -> shard(map, node)).toList());
      case "nodes" ->
          Resp.bulk(
              map.nodes().stream().map(node -> line(map, node)).collect(Collectors.joining()));
      case "myid" -> Resp.bulk(map.self().id());
      case "info" -> Resp.bulk(info(map));
      case "keyslot" -> keySlot(c);
      default -> throw CommandException.subcommand(c, "CLUSTER");
    };
  }

  private static byte[] keySlot(RespCommand c) throws CommandException {
    if (c.count() != 3) {
      throw CommandException.arity("cluster|keyslot");
    }
    return Resp.integer(Slots.of(c.bytes(2)));
  }

  /** ASKING, READONLY and READWRITE. There are no replicas with stale reads to allow. */
  static void mode(RedisConnection connection, RespCommand c) throws CommandException {
    map(connection);
    connection.client().asking = c.is(0, "asking");
    connection.reply(Resp.OK);
  }

  /** Throws MOVED or ASK if the command's first key is better served by another node. */
  static void redirect(RedisConnection connection, CommandSpec spec, RespCommand c)
      throws CommandException {
    ClientState client = connection.client();
    boolean asking = client.asking;
    client.asking = false;
    if (!client.followsRedirects
        || asking
        || spec.firstKey() == 0
        || spec.firstKey() >= c.count()) {
      return;
    }
    SlotMap map = map(connection);
    int slot = Slots.of(c.bytes(spec.firstKey()));
    Range range = map.rangeOf(slot);
    if (!range.node().equals(map.self())) {
      throw new CommandException("MOVED " + slot + " " + range.node().address());
    }
    Node next = range.importing().orElse(map.self());
    if (!next.equals(map.self())) {
      throw new CommandException("ASK " + slot + " " + next.address());
    }
  }

  private static byte[] slots(Range range) {
    Node node = range.node();
    byte[] master =
        Resp.array(
            List.of(Resp.bulk(node.host()), Resp.integer(node.port()), Resp.bulk(node.id())));
    return Resp.array(List.of(Resp.integer(range.first()), Resp.integer(range.last()), master));
  }

  private static byte[] shard(SlotMap map, Node node) {
    List<byte[]> ends =
        map.rangesOf(node).stream()
            .flatMap(range -> Stream.of(Resp.integer(range.first()), Resp.integer(range.last())))
            .toList();
    List<byte[]> about = new ArrayList<>();
    Stream.of(
            "id",
            node.id(),
            "ip",
            node.host(),
            "endpoint",
            node.host(),
            "role",
            "master",
            "health",
            "online")
        .forEach(text -> about.add(Resp.bulk(text)));
    Collections.addAll(about, Resp.bulk("port"), Resp.integer(node.port()));
    Collections.addAll(about, Resp.bulk("replication-offset"), Resp.integer(0));
    return Resp.map(
        List.of(
            Resp.bulk("slots"),
            Resp.array(ends),
            Resp.bulk("nodes"),
            Resp.array(List.of(Resp.map(about)))));
  }

  private static String line(SlotMap map, Node node) {
    String flags = node.equals(map.self()) ? "myself,master" : "master";
    String slots =
        map.rangesOf(node).stream()
            .map(range -> " " + range.first() + "-" + range.last())
            .collect(Collectors.joining());
    return "%s %s@0 %s - 0 0 %s connected%s\n"
        .formatted(node.id(), node.address(), flags, map.epoch(), slots);
  }

  private static String info(SlotMap map) {
    return """
        cluster_state:%5$s
        cluster_slots_assigned:%1$s
        cluster_slots_ok:%6$s
        cluster_slots_pfail:0
        cluster_slots_fail:%7$s
        cluster_known_nodes:%2$s
        cluster_size:%3$s
        cluster_current_epoch:%4$s
        cluster_my_epoch:%4$s
        """
        .formatted(
            Slots.COUNT,
            map.nodes().size(),
            map.ranges().stream().map(Range::node).distinct().count(),
            map.epoch(),
            map.leaderless() == 0 ? "ok" : "fail",
            Slots.COUNT - map.leaderless(),
            map.leaderless())
        .replace("\n", "\r\n");
  }
}
