package dev.troupe.raft.redis;

import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.kv.KvCommand;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The sections of INFO that a node can tell without the group. No field's name comes twice. */
final class InfoSections {

  private record Section(String title, Consumer<InfoSections> lines) {
    String name() {
      return title.toLowerCase(Locale.ROOT);
    }
  }

  private static final List<Section> ALL =
      List.of(
          new Section("Server", InfoSections::server),
          new Section("Clients", InfoSections::clients),
          new Section("Memory", InfoSections::memory),
          new Section("Persistence", InfoSections::persistence),
          new Section("Stats", InfoSections::stats),
          new Section("Replication", InfoSections::replication),
          new Section("CPU", InfoSections::cpu),
          new Section("Commandstats", InfoSections::commandstats),
          new Section("Errorstats", InfoSections::errorstats),
          new Section("Cluster", InfoSections::cluster),
          new Section("Troupe", InfoSections::troupe));

  /** Of these, and of those that the group and the sentinel tell. */
  static final List<String> NAMES =
      Stream.concat(ALL.stream().map(Section::name), Stream.of("keyspace", "sentinel")).toList();

  private final Front front;
  private final int port;
  private final Stats stats;
  private final StringBuilder text = new StringBuilder();

  InfoSections(Front front, int port) {
    this.front = front;
    this.port = port;
    this.stats = front.stats;
  }

  String text(Set<String> wanted) {
    for (Section section : ALL) {
      if (wanted.contains(section.name())) {
        text.append(text.isEmpty() ? "# " : "\r\n# ").append(section.title()).append("\r\n");
        section.lines().accept(this);
      }
    }
    return text.toString();
  }

  private void server() {
    long up = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - front.startedNanos);
    line("redis_version", InfoReply.COMPATIBLE_VERSION);
    line("redis_mode", front.mode(port));
    line("os", System.getProperty("os.name") + " " + System.getProperty("os.arch"));
    line("arch_bits", Integer.getInteger("sun.arch.data.model", Long.SIZE));
    line("process_id", ProcessHandle.current().pid());
    line("run_id", front.runId);
    line("tcp_port", port);
    line("server_time_usec", TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis()));
    line("uptime_in_seconds", up);
    line("uptime_in_days", TimeUnit.SECONDS.toDays(up));
  }

  private void clients() {
    line("connected_clients", front.sockets.connections());
    line("maxclients", front.settings.maxConnections());
    line("blocked_clients", front.blocked);
    zeros("tracking_clients");
  }

  private void memory() {
    bytes("used_memory", front.usage.bytes());
    bytes("used_memory_rss", ProcessUsage.residentBytes());
    bytes("used_memory_peak", front.usage.peakBytes());
    bytes("maxmemory", front.maxBytes());
    line("maxmemory_policy", "noeviction");
    line("number_of_cached_scripts", front.usage.scripts());
    line("troupe_capacity", front.usage.capacity(front.maxBytes()));
  }

  private void persistence() {
    line("loading", front.gate.isLoading() || front.users.gate().isClosed("store") ? 1 : 0);
    zeros("async_loading", "rdb_changes_since_last_save", "rdb_bgsave_in_progress");
    line("aof_enabled", 1);
    zeros("aof_rewrite_in_progress", "aof_rewrite_scheduled");
    front
        .status()
        .map(RaftStatus::disk)
        .ifPresent(
            disk -> {
              line("aof_current_size", disk.snapshotBytes() + disk.logBytes());
              line("aof_base_size", disk.snapshotBytes());
            });
  }

  private void stats() {
    line("total_connections_received", stats.accepted);
    line("rejected_connections", stats.refused);
    line("total_commands_processed", stats.commands);
    line("instantaneous_ops_per_sec", stats.perSecond());
    line("total_net_input_bytes", stats.bytesIn);
    line("total_net_output_bytes", stats.bytesOut);
    line("expired_keys", front.usage.expired() - stats.expiredBefore);
    line("evicted_keys", 0);
    line("keyspace_hits", front.usage.hits() - stats.hitsBefore);
    line("keyspace_misses", front.usage.misses() - stats.missesBefore);
    line("pubsub_channels", front.topics().channels());
    line("pubsub_patterns", front.topics().patterns());
    line("total_error_replies", stats.errors);
    line("troupe_limit_refusals", front.usage.refusals());
    line("troupe_bytes_in_flight", front.budget.used());
  }

  private void replication() {
    line("role", "master"); // each node takes each command
    line("connected_slaves", 0);
    line("master_repl_offset", front.status().map(RaftStatus::applied).orElse(0L));
  }

  private void cpu() {
    ProcessUsage.Cpu cpu = ProcessUsage.cpu();
    line("used_cpu_sys", format("%.6f", cpu.systemSeconds()));
    line("used_cpu_user", format("%.6f", cpu.userSeconds()));
    zeros("used_cpu_sys_children", "used_cpu_user_children");
  }

  private void commandstats() {
    new TreeMap<>(stats.byCommand).forEach((name, of) -> line("cmdstat_" + name, counts(of)));
  }

  private void errorstats() {
    new TreeMap<>(stats.byErrorCode).forEach((code, n) -> line("errorstat_" + code, "count=" + n));
  }

  private void cluster() {
    line("cluster_enabled", front.slotMap().isPresent() ? 1 : 0);
  }

  private void troupe() {
    line("group", front.group.group());
    line("command_revision", KvCommand.REVISION);
    front
        .status()
        .ifPresent(
            raft -> {
              line("member", raft.member());
              line("raft_role", raft.role().name().toLowerCase(Locale.ROOT));
              line("leader", raft.leader().orElse(""));
              line("term", raft.term());
              line("commit", raft.commit());
              line("applied", raft.applied());
              line("last_index", raft.lastIndex());
              line("snapshot_index", raft.snapshotIndex());
            });
  }

  private static String counts(Stats.OfCommand of) {
    long calls = of.calls.sum();
    long micros = TimeUnit.NANOSECONDS.toMicros(of.nanos.sum());
    return format(
        "calls=%d,usec=%d,usec_per_call=%.2f,rejected_calls=%s,failed_calls=%s",
        calls, micros, (double) micros / Math.max(1, calls), of.rejected, of.failed);
  }

  private void bytes(String key, long bytes) {
    int unit = (Long.SIZE - 1 - Long.numberOfLeadingZeros(bytes)) / 10;
    line(key, bytes);
    line(
        key + "_human",
        unit == 0
            ? bytes + "B"
            : format("%.2f%c", bytes / Math.pow(1024, unit), "BKMGTPE".charAt(unit)));
  }

  /** For what never happens here. */
  private void zeros(String... keys) {
    for (String key : keys) {
      line(key, 0);
    }
  }

  private void line(String key, Object value) {
    text.append(key).append(':').append(value).append("\r\n");
  }

  private static String format(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }
}
