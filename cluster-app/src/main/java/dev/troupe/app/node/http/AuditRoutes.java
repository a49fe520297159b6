package dev.troupe.app.node.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.audit.AuditClient;
import dev.troupe.app.audit.AuditLog;
import dev.troupe.app.audit.AuditReader;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.services.RunningNode;
import dev.troupe.app.users.ClusterUsers;
import dev.troupe.net.audit.Action;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.net.users.Login;
import dev.troupe.shards.StoreNode;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The routes below {@code /audit}. In a cluster without users they demand the secret in the node's
 * folder, so that no other account reads the log.
 */
record AuditRoutes(RunningNode node, NodeStatuses others) {

  /** A user with a right to the store can copy it, too. */
  private static final Set<Action> OF_USERS = Set.of(Action.BACKUP, Action.RESTORE);

  private static final int MAX_BYTES = 64 << 10;

  NodeService.Route route() {
    return LongCalls.ofNode(node, AuditLog.NAME, failure -> 500)
        .route(Map.of(AuditClient.READ, this::read, AuditClient.REPORT, this::report))
        .permitting(
            (user, request) ->
                request.getUri().path().equals(AuditClient.REPORT)
                    ? user.mayRead(StoreNode.ROLE)
                    : user.isAdmin());
  }

  private void read(LongCalls.Call call) throws IOException {
    Instant since = time(call, "since", Instant.EPOCH);
    Instant until = time(call, "until", Instant.parse("9999-01-01T00:00:00Z"));
    JsonNode all = call.await(node.status().thenCompose(others::all)).path("nodes");
    ClusterUsers.Nodes nodes = UserRoutes.nodes(all);
    AuditReader reader = AuditReader.of(node.system(), nodes.present(), since, until, call::await);
    for (List<String> lines = reader.next(); !lines.isEmpty(); lines = reader.next()) {
      call.send(lines);
    }
    call.answer(Stream.concat(nodes.missing().stream(), reader.problems().stream()).toList());
  }

  private static Instant time(LongCalls.Call call, String name, Instant otherwise) {
    try {
      return call.query().get(name).map(Instant::parse).orElse(otherwise);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(name + " takes a time such as " + Instant.EPOCH, e);
    }
  }

  /** A user's reports must not push out the administrators' changes. */
  private void report(LongCalls.Call call) throws IOException {
    AuditClient.Report report =
        Json.MAPPER.readValue(call.body().readNBytes(MAX_BYTES), AuditClient.Report.class);
    boolean ofAdmin = call.user().map(Login::isAdmin).orElse(true);
    if (report.action() == null
        || report.details() == null
        || !(OF_USERS.contains(report.action())
            || (ofAdmin && report.action() == Action.FOLDER_DELETE))) {
      throw new IllegalArgumentException("a command cannot report that");
    }
    AuditLog.get(node.system())
        .write(
            new AuditEvent(report.action(), call.origin(), report.details()),
            ofAdmin ? report.action().kind() : Action.Kind.WORK);
    call.answer(true);
  }
}
