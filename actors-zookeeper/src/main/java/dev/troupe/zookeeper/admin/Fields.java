package dev.troupe.zookeeper.admin;

import dev.troupe.raft.RaftStatus;
import dev.troupe.zookeeper.ServerReport;
import dev.troupe.zookeeper.ZooKeeperSettings;
import dev.troupe.zookeeper.protocol.SessionInfo;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The answers to commands, with the fields of ZooKeeper's AdminServer. */
final class Fields {
  /** No class path and no options: they may hold secrets. */
  private static final List<String> PROPERTIES =
      List.of(
          "java.version",
          "java.vendor",
          "java.home",
          "java.io.tmpdir",
          "os.name",
          "os.arch",
          "os.version",
          "user.name",
          "user.home",
          "user.dir");

  private Fields() {}

  static Map<String, Object> of(AdminCommand command, Survey survey) {
    ServerReport server = survey.server();
    Map<String, Object> fields = new LinkedHashMap<>();
    switch (command) {
      case RUOK, STAT_RESET, CONNECTION_STAT_RESET -> {}
      case IS_READ_ONLY -> fields.put("read_only", false);
      case SERVER_STATS -> putStats(fields, survey);
      case STATS -> {
        putStats(fields, survey);
        putConnections(fields, server);
      }
      case MONITOR -> fields.putAll(Monitor.of(survey));
      case CONFIGURATION -> putConfiguration(fields, survey);
      case ENVIRONMENT -> putEnvironment(fields);
      case CONNECTIONS -> putConnections(fields, server);
      case DUMP -> {
        fields.put("expiry_time_to_session_ids", survey.expiries());
        fields.put("session_id_to_ephemeral_paths", server.ephemeralPaths());
      }
      case DIRS -> {
        fields.put("datadir_size", survey.raft().disk().snapshotBytes());
        fields.put("logdir_size", survey.raft().disk().logBytes());
      }
      case WATCH_SUMMARY -> {
        fields.put("num_connections", server.watchingConnections());
        fields.put("num_paths", server.watchedPaths());
        fields.put("num_total_watches", server.watches());
      }
      case WATCHES -> fields.put("session_id_to_watched_paths", survey.watchesBySession());
      case WATCHES_BY_PATH -> fields.put("path_to_session_ids", survey.watchesByPath());
      case LEADER -> putLeader(fields, survey);
      case VOTING_VIEW -> fields.put("current_config", members(survey));
      case SESSIONS ->
          fields.put("sessions", survey.sessions().stream().map(Fields::session).toList());
    }
    return fields;
  }

  private static void putStats(Map<String, Object> fields, Survey survey) {
    ServerReport server = survey.server();
    Map<String, Object> stats = Monitor.traffic(server.packets());
    stats.put("num_alive_client_connections", server.connections());
    stats.put("outstanding_requests", server.outstanding());
    stats.put("last_processed_zxid", server.zxid());
    stats.put("server_state", survey.mode());
    stats.put("data_dir_size", survey.raft().disk().snapshotBytes());
    stats.put("log_dir_size", survey.raft().disk().logBytes());
    fields.put("version", Survey.VERSION);
    fields.put("read_only", false);
    fields.put("server_stats", stats);
    fields.put("node_count", server.znodes());
  }

  /** One port takes connections with TLS and without, so all are in the first list. */
  private static void putConnections(Map<String, Object> fields, ServerReport server) {
    fields.put("connections", server.clients().stream().map(Fields::connection).toList());
    fields.put("secure_connections", List.of());
  }

  private static Map<String, Object> connection(ServerReport.Client client) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("remote_socket_address", client.address());
    fields.put("session_id", client.session());
    fields.put("session_timeout", client.timeoutMillis());
    fields.put("established", Instant.ofEpochMilli(client.establishedMillis()).toString());
    fields.put("outstanding_requests", client.outstanding());
    fields.putAll(Monitor.traffic(client.packets()));
    return fields;
  }

  /** Other machines get these too, so no folder and no address is among them. */
  private static void putConfiguration(Map<String, Object> fields, Survey survey) {
    ZooKeeperSettings settings = survey.settings();
    fields.put("client_port", survey.port());
    fields.put("max_cnxns", settings.maxConnections());
    fields.put("max_client_cnxns", 0); // for one host: no limit
    fields.put("min_session_timeout", settings.minSessionTimeout().toMillis());
    fields.put("max_session_timeout", settings.maxSessionTimeout().toMillis());
    fields.put("server_id", survey.idOf(survey.raft().member()));
    fields.put("max_sessions", settings.maxSessions());
    fields.put("max_tree_bytes", settings.maxTreeBytes());
    fields.put("max_watch_bytes", settings.maxWatchBytes());
    fields.put("max_request_bytes", settings.maxRequestBytes());
    fields.put("max_reply_bytes", settings.maxReplyBytes());
    fields.put("reads", settings.linearizableReads() ? "linearizable" : "local");
    fields.put("auth_required", settings.authRequired());
  }

  private static void putEnvironment(Map<String, Object> fields) {
    fields.put("zookeeper.version", Survey.VERSION);
    PROPERTIES.forEach(key -> fields.put(key, System.getProperty(key, "<NA>")));
    Runtime runtime = Runtime.getRuntime();
    fields.put("os.memory.free", (runtime.freeMemory() >> 20) + "MB");
    fields.put("os.memory.max", (runtime.maxMemory() >> 20) + "MB");
    fields.put("os.memory.total", (runtime.totalMemory() >> 20) + "MB");
  }

  private static void putLeader(Map<String, Object> fields, Survey survey) {
    RaftStatus raft = survey.raft();
    String leader = raft.leader().orElse("");
    String address = hostAndPort(raft.configuration().members().getOrDefault(leader, ""));
    fields.put("is_leader", raft.role() == RaftStatus.RoleName.LEADER);
    fields.put("leader_id", survey.idOf(leader));
    fields.put("leader_ip", address.replaceAll(":[0-9]+$|[\\[\\]]", ""));
    fields.put("leader_name", leader);
  }

  private static Map<Integer, Object> members(Survey survey) {
    Map<Integer, Object> members = new LinkedHashMap<>();
    survey
        .raft()
        .configuration()
        .voters()
        .forEach(
            (name, address) -> {
              Map<String, Object> member = new LinkedHashMap<>();
              member.put("name", name);
              member.put("server_addresses", List.of(hostAndPort(address)));
              member.put("learner_type", "participant");
              members.put(survey.idOf(name), member);
            });
    return members;
  }

  private static String hostAndPort(String addressOfSystem) {
    return addressOfSystem.substring(addressOfSystem.indexOf('@') + 1);
  }

  private static Map<String, Object> session(SessionInfo session) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("id", Survey.hex(session.id()));
    fields.put("timeoutMillis", session.timeoutMillis());
    fields.put("member", session.member());
    fields.put("client", session.client());
    fields.put("expiresInMillis", session.expiresInMillis());
    fields.put("ephemerals", session.ephemerals());
    return fields;
  }
}
