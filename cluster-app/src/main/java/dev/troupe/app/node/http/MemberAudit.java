package dev.troupe.app.node.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.net.audit.Action;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.net.audit.Origin;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/** The audit log's lines for the requests to {@code POST /members}. */
final class MemberAudit {
  /** A command repeats these to follow their progress. Only its first request gets a line. */
  private static final Set<Action> REPEATED = Set.of(Action.MEMBER_RETIRE, Action.MEMBER_REPLACE);

  private static final Duration SAME_COMMAND = Duration.ofMinutes(1);

  private record Last(Action action, Origin origin, long nanos) {}

  private final Audit audit;
  private final Map<String, Last> byMember = new HashMap<>();

  MemberAudit(Audit audit) {
    this.audit = audit;
  }

  /** Takes the status of the answer to a valid request. A refusal gets no line. */
  synchronized void answered(JsonNode request, Origin origin, int status, long nanos) {
    boolean inDoubt = status == StatusCodes.GATEWAY_TIMEOUT.intValue();
    if (status != StatusCodes.OK.intValue() && !inDoubt) {
      return;
    }
    Action action =
        Action.valueOf("MEMBER_" + request.path("change").asText().toUpperCase(Locale.ROOT));
    String member = request.path("member").asText();
    byMember.values().removeIf(last -> nanos - last.nanos() > SAME_COMMAND.toNanos());
    Last last = byMember.put(member, new Last(action, origin, nanos));
    AuditEvent event = AuditEvent.of(action, origin).with("member", member);
    if (request.has("host")) {
      event =
          event
              .with("host", request.path("host").asText())
              .with("port", request.path("port").asInt());
    }
    if (request.path("force").asBoolean()) {
      event = event.with("force", true);
    }
    if (!REPEATED.contains(action)) {
      audit.record(inDoubt ? event.with(AuditEvent.OUTCOME, AuditEvent.UNKNOWN) : event);
    } else if (last == null || last.action() != action || !last.origin().equals(origin)) {
      audit.record(event.with(AuditEvent.OUTCOME, AuditEvent.BEGUN));
    }
  }
}
