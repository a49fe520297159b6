package dev.troupe.raft.redis;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.Slots;
import dev.troupe.raft.redis.SlotMap.Node;
import dev.troupe.raft.redis.SlotMap.Range;
import dev.troupe.raft.redis.resp.RespCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What clients of Redis Cluster ask. Any node could serve any key, but a redirection makes such a
 * client renew its map, on which its sums over the masters rest.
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
    if (SlotCommands.handles(c)) {
      map(connection);
      SlotCommands.execute(connection, c);
    } else {
      connection.reply(answer(connection, c));
    }
  }

  /** The subcommands that need no group. */
  static byte[] answer(RedisConnection connection, RespCommand c) throws CommandException {
    SlotMap map = map(connection);
    Front front = connection.front();
    String what = c.excerpt(1).toLowerCase(Locale.ROOT);
    if (Set.of("slots", "shards", "nodes").contains(what)) {
      if (map.ranges().isEmpty()) {
        throw new CommandException("CLUSTERDOWN this node does not know yet who has which slots");
      }
      connection.client().askedForMap = true;
      connection.client().askedForNodes = what.equals("nodes");
    }
    Predicate<Node> failed = node -> front.divided().filter(it -> it.hasFailed(node)).isPresent();
    return switch (what) {
      case "slots" -> Resp.array(map.ranges().stream().map(ClusterCommands::slots).toList());
      case "shards" ->
          Resp.array(
              map.nodes().stream().map(node -> shard(map, node, failed.test(node))).toList());
      case "nodes" ->
          Resp.bulk(
              map.nodes().stream()
                  .map(node -> line(map, node, failed.test(node)))
                  .collect(Collectors.joining()));
      case "myid" -> Resp.bulk(map.self().id());
      case "myshardid" -> Resp.bulk(map.self().shardId());
      case "replicas", "slaves" -> replicas(map, what, c);
      case "info" -> Resp.bulk(info(map, front.divided().map(it -> it.isAgreed(map)).orElse(true)));
      case "keyslot" -> keySlot(c);
      default -> throw CommandException.subcommand(c, "CLUSTER");
    };
  }

  private static byte[] keySlot(RespCommand c) throws CommandException {
    c.requireCount(3, "cluster|keyslot");
    return Resp.integer(Slots.of(c.bytes(2)));
  }

  /** Each node is a master. */
  private static byte[] replicas(SlotMap map, String what, RespCommand c) throws CommandException {
    c.requireCount(3, "cluster|" + what);
    if (map.nodes().stream().noneMatch(node -> node.id().equals(c.excerpt(2)))) {
      throw new CommandException("ERR Unknown node " + c.excerpt(2));
    }
    return Resp.array(List.of());
  }

  /** ASKING, READONLY and READWRITE. There are no replicas with stale reads to allow. */
  static void mode(RedisConnection connection, RespCommand c) throws CommandException {
    map(connection);
    connection.client().asking = c.is(0, "asking");
    connection.reply(Resp.OK);
  }

  /** Throws MOVED or ASK if the command's first key belongs to another node. */
  static void redirect(RedisConnection connection, CommandSpec spec, RespCommand c)
      throws CommandException {
    ClientState client = connection.client();
    boolean asking = client.asking;
    client.asking = false;
    if (!client.isOfCluster() || asking || spec.firstKey() == 0 || spec.firstKey() >= c.count()) {
      return;
    }
    SlotMap map = connection.front().slotMap().orElse(null);
    if (map == null || map.ranges().isEmpty()) {
      return;
    }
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

  private static byte[] shard(SlotMap map, Node node, boolean failed) {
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
            failed ? "fail" : "online")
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

  private static String line(SlotMap map, Node node, boolean failed) {
    String flags = node.equals(map.self()) ? "myself,master" : failed ? "master,fail" : "master";
    String slots =
        map.rangesOf(node).stream()
            .map(range -> " " + range.first() + "-" + range.last())
            .collect(Collectors.joining());
    return "%s %s@0 %s - 0 0 %s %s%s\n"
        .formatted(
            node.id(),
            node.address(),
            flags,
            map.epoch(),
            failed ? "disconnected" : "connected",
            slots);
  }

  private static String info(SlotMap map, boolean agreed) {
    int assigned = map.ranges().isEmpty() ? 0 : Slots.COUNT;
    int failing = Math.min(assigned, map.leaderless());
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
            assigned,
            map.nodes().size(),
            map.masters(),
            map.epoch(),
            agreed && assigned - failing == Slots.COUNT ? "ok" : "fail",
            assigned - failing,
            failing)
        .replace("\n", "\r\n");
  }
}
