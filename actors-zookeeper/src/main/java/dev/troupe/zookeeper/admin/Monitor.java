package dev.troupe.zookeeper.admin;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.troupe.raft.RaftStatus;
import dev.troupe.zookeeper.ServerReport;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The values of {@code mntr}, by ZooKeeper's keys without {@code zk_}.
 *
 * <p>Troupe adds the tree's heap and its limit ({@code tree_bytes}, {@code max_tree_bytes}), and
 * the writes beyond a soft quota ({@code soft_quota_exceeded_count}).
 */
final class Monitor {
  /** Twice Raft's longest election timeout by default. */
  private static final Duration SILENT = Duration.ofSeconds(2);

  private Monitor() {}

  static Map<String, Object> of(Survey survey) {
    ServerReport server = survey.server();
    Map<String, Object> values = new LinkedHashMap<>();
    values.put("version", Survey.VERSION);
    values.put("server_state", survey.mode());
    values.putAll(traffic(server.packets()));
    values.put("num_alive_connections", server.connections());
    values.put("outstanding_requests", server.outstanding());
    values.put("znode_count", server.znodes());
    values.put("watch_count", server.watches());
    values.put("ephemerals_count", server.ephemerals());
    values.put("approximate_data_size", server.dataBytes());
    values.put("tree_bytes", server.treeBytes());
    values.put("max_tree_bytes", survey.settings().maxTreeBytes());
    values.put("soft_quota_exceeded_count", server.overQuota());
    values.put("uptime", ManagementFactory.getRuntimeMXBean().getUptime());
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
      values.put("open_file_descriptor_count", unix.getOpenFileDescriptorCount());
      values.put("max_file_descriptor_count", unix.getMaxFileDescriptorCount());
    }
    Set<String> voters = survey.raft().configuration().voters().keySet();
    values.put("quorum_size", voters.size());
    survey.raft().leading().ifPresent(leading -> putFollowers(values, leading, voters));
    survey
        .measured()
        .forEach((key, value) -> values.put(key, value instanceof Double d ? decimal(d) : value));
    return values;
  }

  /** Tools read the least and the greatest latency as whole milliseconds. */
  static Map<String, Object> traffic(ServerReport.Packets packets) {
    Map<String, Object> values = new LinkedHashMap<>();
    values.put("min_latency", (long) packets.minMillis());
    values.put("avg_latency", decimal(packets.meanMillis()));
    values.put("max_latency", (long) Math.ceil(packets.maxMillis()));
    values.put("packets_received", packets.received());
    values.put("packets_sent", packets.sent());
    return values;
  }

  /** It prints without an exponent. */
  private static BigDecimal decimal(double value) {
    return BigDecimal.valueOf(value).setScale(4, RoundingMode.HALF_UP);
  }

  private static void putFollowers(
      Map<String, Object> values, RaftStatus.Leading leading, Set<String> voters) {
    List<Map.Entry<String, RaftStatus.Follower>> heard =
        leading.followers().entrySet().stream()
            .filter(one -> one.getValue().silentNanos() < SILENT.toNanos())
            .toList();
    List<String> synced =
        heard.stream()
            .filter(one -> !one.getValue().receivesSnapshot())
            .map(Map.Entry::getKey)
            .toList();
    values.put("learners", heard.size());
    values.put("followers", heard.stream().filter(one -> voters.contains(one.getKey())).count());
    values.put("synced_followers", synced.stream().filter(voters::contains).count());
    values.put("synced_observers", synced.stream().filter(one -> !voters.contains(one)).count());
    values.put("pending_syncs", leading.pendingReads());
  }
}
