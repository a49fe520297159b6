package dev.troupe.zookeeper.admin;

import static java.util.stream.Collectors.joining;

import dev.troupe.zookeeper.ServerReport;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** The answers to four-letter words, in the shapes that ZooKeeper's monitoring tools parse. */
final class Texts {
  private static final String VERSION = "Zookeeper version: " + Survey.VERSION + "\n";
  private static final Pattern SNAKE = Pattern.compile("_([a-z])");

  private Texts() {}

  static String of(AdminCommand command, Survey survey) {
    ServerReport server = survey.server();
    return switch (command) {
      case IS_READ_ONLY -> "rw";
      case SERVER_STATS -> VERSION + stats(survey);
      case STATS -> VERSION + "Clients:\n" + clients(server, false) + "\n" + stats(survey);
      case MONITOR -> lines(command, survey, key -> "zk_" + key + "\t");
      case CONFIGURATION -> lines(command, survey, key -> camelCase(key) + "=");
      case ENVIRONMENT -> "Environment:\n" + lines(command, survey, key -> key + "=");
      case DIRS -> lines(command, survey, key -> key + ": ");
      case CONNECTIONS -> clients(server, true) + "\n";
      case CONNECTION_STAT_RESET -> "Connection stats reset.\n";
      case STAT_RESET -> "Server stats reset.\n";
      case DUMP -> dump(survey);
      case WATCH_SUMMARY ->
          "%s connections watching %s paths\nTotal watches:%s\n"
              .formatted(server.watchingConnections(), server.watchedPaths(), server.watches());
      case WATCHES -> lists(survey.watchesBySession(), Survey::hex, path -> path) + "\n";
      case WATCHES_BY_PATH -> lists(survey.watchesByPath(), path -> path, Survey::hex) + "\n";
      case RUOK, LEADER, VOTING_VIEW, SESSIONS ->
          throw new IllegalArgumentException("no survey answers " + command.key() + " in words");
    };
  }

  private static String lines(AdminCommand command, Survey survey, UnaryOperator<String> start) {
    return Fields.of(command, survey).entrySet().stream()
        .map(field -> start.apply(field.getKey()) + field.getValue() + "\n")
        .collect(joining());
  }

  private static String camelCase(String key) {
    return SNAKE.matcher(key).replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
  }

  private static String stats(Survey survey) {
    ServerReport server = survey.server();
    Map<String, Object> traffic = Monitor.traffic(server.packets());
    return """
        Latency min/avg/max: %s/%s/%s
        Received: %s
        Sent: %s
        Connections: %s
        Outstanding: %s
        Zxid: %s
        Mode: %s
        Node count: %s
        """
        .formatted(
            traffic.get("min_latency"),
            traffic.get("avg_latency"),
            traffic.get("max_latency"),
            server.packets().received(),
            server.packets().sent(),
            server.connections(),
            server.outstanding(),
            Survey.hex(server.zxid()),
            survey.mode(),
            server.znodes());
  }

  private static String clients(ServerReport server, boolean full) {
    return server.clients().stream().map(client -> client(client, full)).collect(joining());
  }

  private static String client(ServerReport.Client client, boolean full) {
    ServerReport.Packets packets = client.packets();
    String line =
        " /%s[1](queued=%s,recved=%s,sent=%s"
            .formatted(client.address(), client.outstanding(), packets.received(), packets.sent());
    if (!full || client.session() == 0) {
      return line + ")\n";
    }
    return line
        + ",sid=%s,est=%s,to=%s,minlat=%s,avglat=%s,maxlat=%s)\n"
            .formatted(
                Survey.hex(client.session()),
                client.establishedMillis(),
                client.timeoutMillis(),
                (long) packets.minMillis(),
                Math.round(packets.meanMillis()),
                (long) Math.ceil(packets.maxMillis()));
  }

  private static String dump(Survey survey) {
    Map<Long, List<Long>> expiries = survey.expiries();
    Map<Long, List<String>> ephemerals = survey.server().ephemeralPaths();
    Function<Long, String> expiry =
        time -> expiries.get(time).size() + " expire at " + Instant.ofEpochMilli(time) + ":";
    return "SessionTracker dump:\nSession Sets (%s)/(%s):\n"
            .formatted(expiries.size(), survey.sessions().size())
        + lists(expiries, expiry, Survey::hex)
        + "ephemeral nodes dump:\nSessions with Ephemerals (%s):\n".formatted(ephemerals.size())
        + lists(ephemerals, session -> Survey.hex(session) + ":", path -> path)
        + "Connections dump:\n"
        + clients(survey.server(), true);
  }

  /** Each key on a line, and its items indented below it. */
  private static <K, V> String lists(
      Map<K, List<V>> lists, Function<K, String> heading, Function<V, String> item) {
    StringBuilder text = new StringBuilder();
    lists.forEach(
        (key, items) -> {
          text.append(heading.apply(key)).append('\n');
          items.forEach(one -> text.append('\t').append(item.apply(one)).append('\n'));
        });
    return text.toString();
  }
}
