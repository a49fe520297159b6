package dev.troupe.raft.kv.events;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.Glob;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvErrors;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvReader;
import dev.troupe.raft.kv.Resp;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The subscribers of all nodes, as these report them through the log. They are replicated because a
 * script may act on the reply of PUBLISH, and each member runs it.
 */
public final class SubscriberCounts {
  /** The subscribers of a node count for so long after its last report. */
  public static final long LEASE_MILLIS = 10_000;

  /** Until then one empty report makes them count again, as after a time without a leader. */
  private static final long KEPT_MILLIS = 120_000;

  private static final int HEAD_BYTES = 1 + Integer.BYTES;

  private static final class Node {
    final SortedMap<String, Integer> channels = new TreeMap<>();
    final SortedMap<String, Integer> patterns = new TreeMap<>();
    long sequence;
    long heardAt;

    void set(byte[] count) {
      Map<String, Integer> topics = count[0] == 0 ? channels : patterns;
      int subscribers = ByteBuffer.wrap(count).getInt(1);
      String name = new String(count, HEAD_BYTES, count.length - HEAD_BYTES, ISO_8859_1);
      topics.compute(name, (same, before) -> subscribers > 0 ? subscribers : null);
    }

    long receivers(byte[] channel) {
      long sum = channels.getOrDefault(new String(channel, ISO_8859_1), 0);
      for (var pattern : patterns.entrySet()) {
        if (new Glob(pattern.getKey().getBytes(ISO_8859_1)).matches(channel)) {
          sum += pattern.getValue();
        }
      }
      return sum;
    }
  }

  private final SortedMap<Long, Node> nodes = new TreeMap<>();

  SubscriberCounts() {}

  /** One line of a report; the name has a character for each byte. */
  public static byte[] count(String name, boolean isPattern, int subscribers) {
    return ByteBuffer.allocate(HEAD_BYTES + name.length())
        .put((byte) (isPattern ? 1 : 0))
        .putInt(subscribers)
        .put(name.getBytes(ISO_8859_1))
        .array();
  }

  /**
   * The command that sets some counts of a node, unless a report with a later number has come
   * first. Its reply is 0 if the store did not know the node, and else 1.
   */
  public static byte[] report(long node, long sequence, List<byte[]> counts) {
    return KvCommand.encode(KvOp.SUBSCRIBERS, 0, node, sequence, counts.toArray(byte[][]::new));
  }

  public static boolean isReport(byte[] command) {
    return command.length > 0
        && KvCommand.op(command) == KvOp.SUBSCRIBERS
        && new KvReader().read(command);
  }

  public byte[] apply(KvReader report, long time) {
    List<byte[]> counts = report.arguments();
    if (counts.stream().anyMatch(count -> count.length < HEAD_BYTES)) {
      return KvErrors.MALFORMED;
    }
    boolean known = nodes.containsKey(report.number());
    Node node = nodes.computeIfAbsent(report.number(), id -> new Node());
    node.heardAt = time;
    if (report.second() > node.sequence) {
      node.sequence = report.second();
      counts.forEach(node::set);
    }
    return Resp.integer(known ? 1 : 0);
  }

  public long receivers(byte[] channel, long time) {
    long sum = 0;
    for (Node node : nodes.values()) {
      sum += time - node.heardAt <= LEASE_MILLIS ? node.receivers(channel) : 0;
    }
    return sum;
  }

  /** In the units of an entry's effort, each of which is enough to match about eight bytes. */
  public long workOfMatching(byte[] channel) {
    long patterns = 0;
    for (Node node : nodes.values()) {
      patterns += node.patterns.size();
    }
    return patterns * (2 + channel.length / 8);
  }

  void advanceTo(long time) {
    if (!isEmpty()) {
      nodes.values().removeIf(node -> time - node.heardAt > KEPT_MILLIS);
    }
  }

  public boolean isEmpty() {
    return nodes.isEmpty();
  }

  public SubscriberCounts copy() {
    SubscriberCounts copy = new SubscriberCounts();
    nodes.forEach(
        (id, node) -> {
          Node same = new Node();
          same.channels.putAll(node.channels);
          same.patterns.putAll(node.patterns);
          same.sequence = node.sequence;
          same.heardAt = node.heardAt;
          copy.nodes.put(id, same);
        });
    return copy;
  }

  /** Each node as its time and one report of all its counts. */
  public void writeTo(DataOutputStream out) throws IOException {
    out.writeInt(nodes.size());
    for (var entry : nodes.entrySet()) {
      Node node = entry.getValue();
      List<byte[]> counts = new ArrayList<>();
      node.channels.forEach((name, n) -> counts.add(count(name, false, n)));
      node.patterns.forEach((name, n) -> counts.add(count(name, true, n)));
      byte[] report = report(entry.getKey(), node.sequence, counts);
      out.writeLong(node.heardAt);
      out.writeInt(report.length);
      out.write(report);
    }
  }

  public void readFrom(DataInputStream in) throws IOException {
    KvReader report = new KvReader();
    for (int left = in.readInt(); left > 0; left--) {
      long heardAt = in.readLong();
      int length = in.readInt();
      if (length < 0 || !report.read(in.readNBytes(length)) || apply(report, heardAt)[0] == '-') {
        throw new IOException("the snapshot has a malformed report of subscribers");
      }
    }
  }
}
