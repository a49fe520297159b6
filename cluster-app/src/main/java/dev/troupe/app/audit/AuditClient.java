package dev.troupe.app.audit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.client.ServiceClient;
import dev.troupe.app.json.Json;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import dev.troupe.net.audit.Action;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A command's calls to the routes below {@code /audit}. */
public final class AuditClient {
  public static final String READ = "/audit/read";
  public static final String REPORT = "/audit/report";

  /** What a command does by itself, so that no node sees it as a whole. */
  public record Report(Action action, Map<String, Object> details) {}

  private final Supplier<KnownCluster> cluster;

  /** Null until it is needed. */
  private List<NodeView> nodes;

  public AuditClient(Supplier<KnownCluster> cluster) {
    this.cluster = cluster;
  }

  /** A voter, if one answers, because only voters know all nodes. */
  private Optional<ServiceClient> node() {
    if (nodes == null) {
      nodes = new StatusClient().ask(cluster.get().places());
    }
    return nodes.stream()
        .filter(NodeView::reachable)
        .max(Comparator.comparing(NodeView::votes).thenComparing(NodeView::ready))
        .map(it -> new ServiceClient(it.place(), AuditLog.NAME));
  }

  /** Gives all nodes' lines in the order of their times, and returns why some are missing. */
  public List<String> read(Instant since, Instant until, Consumer<List<String>> lines)
      throws IOException {
    ServiceClient node =
        node()
            .orElseThrow(
                () ->
                    new CommandFailure(
                        ExitCode.NOBODY,
                        "no node answers; a stopped node's lines are in audit/ in its folder"));
    String path = READ + "?since=" + since + "&until=" + until;
    return texts(node.call(path, new byte[0], part -> lines.accept(texts(part))));
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }

  /** Has a node write a line. A failure is only a warning: a backup matters more than its line. */
  public void report(Action action, Map<String, Object> details, PrintWriter warnings) {
    Optional<ServiceClient> node;
    try {
      node = node();
    } catch (CommandFailure noCluster) { // the command's own work says so
      return;
    }
    try {
      if (node.isPresent()) {
        node.get()
            .call(REPORT, Json.MAPPER.writeValueAsBytes(new Report(action, details)), part -> {});
      }
    } catch (IOException | CommandFailure e) {
      warnings.println(
          "warning: the audit log may lack this " + action.word() + ": " + e.getMessage());
      warnings.flush();
    }
  }
}
