package dev.troupe.raft.redis.sentinel;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.redis.sentinel.Peers.Node;
import dev.troupe.raft.script.ScriptEngine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A sentinel's knowledge at one moment, and its replies in the forms of Redis Sentinel. */
public final class SentinelView {
  record Other(Node node, long silentMillis) {
    boolean isDown() {
      return silentMillis > Sentinel.DOWN_MILLIS;
    }
  }

  private final String masterName;
  private final String self;
  private final Node master;
  private final List<Other> others;
  private final Set<String> voters;

  SentinelView(
      String masterName, String self, Node master, List<Other> others, Set<String> voters) {
    this.masterName = masterName;
    this.self = self;
    this.master = master;
    this.others = others;
    this.voters = voters;
  }

  public byte[] masterAddress() {
    return Resp.array(List.of(Resp.bulk(master.host()), Resp.bulk(String.valueOf(master.port()))));
  }

  public byte[] master() {
    Map<String, Object> fields = instance(masterName, master, master.port(), "master", 0);
    fields.put("info-refresh", 0);
    fields.put("role-reported", "master");
    fields.put("role-reported-time", 0);
    fields.put("config-epoch", 0);
    fields.put("num-slaves", 0);
    fields.put("num-other-sentinels", otherVoters());
    fields.put("quorum", quorum());
    fields.put("failover-timeout", Sentinel.DOWN_MILLIS);
    fields.put("parallel-syncs", 1);
    return map(fields);
  }

  public byte[] sentinels() {
    return Resp.array(others.stream().map(SentinelView::sentinel).toList());
  }

  private static byte[] sentinel(Other other) {
    Node node = other.node();
    String flags = other.isDown() ? "s_down,sentinel,disconnected" : "sentinel";
    Map<String, Object> fields =
        instance(id(node.name()), node, node.sentinelPort(), flags, other.silentMillis());
    fields.put("last-hello-message", other.silentMillis());
    fields.put("voted-leader", "?");
    fields.put("voted-leader-epoch", 0);
    return map(fields);
  }

  public byte[] ownId() {
    return Resp.bulk(id(self));
  }

  public byte[] checkQuorum() {
    long usable =
        others.stream().filter(it -> !it.isDown()).count() + voters.size() - otherVoters();
    String text = "%s usable Sentinels, and a majority is %s".formatted(usable, quorum());
    return usable >= quorum() ? Resp.simple("OK " + text) : Resp.error("NOQUORUM " + text);
  }

  /** The section of INFO. */
  public String info() {
    return "# Sentinel\r\nsentinel_masters:1\r\nsentinel_tilt:0\r\n"
        + "master0:name=%s,status=ok,address=%s:%s,slaves=0,sentinels=%s\r\n"
            .formatted(masterName, master.host(), master.port(), otherVoters() + 1);
  }

  /** As in Redis the dead count too, so a client that demands a number still finds the master. */
  private int otherVoters() {
    return voters.size() - (voters.contains(self) ? 1 : 0);
  }

  private int quorum() {
    return voters.size() / 2 + 1;
  }

  /** Predis takes these fields by their positions. */
  private static Map<String, Object> instance(
      String name, Node node, int port, String flags, long silentMillis) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", name);
    fields.put("ip", node.host());
    fields.put("port", port);
    fields.put("runid", id(node.name()));
    fields.put("flags", flags);
    fields.put("link-pending-commands", 0);
    fields.put("link-refcount", 1);
    fields.put("last-ping-sent", 0);
    fields.put("last-ok-ping-reply", silentMillis);
    fields.put("last-ping-reply", silentMillis);
    fields.put("down-after-milliseconds", Sentinel.DOWN_MILLIS);
    return fields;
  }

  private static String id(String node) {
    return ScriptEngine.sha1(node.getBytes(UTF_8));
  }

  private static byte[] map(Map<String, Object> fields) {
    return Resp.map(
        fields.entrySet().stream()
            .flatMap(field -> Stream.of(field.getKey(), field.getValue().toString()))
            .map(Resp::bulk)
            .toList());
  }
}
