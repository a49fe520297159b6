package dev.troupe.net.audit;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One line of the audit log, without its time and node.
 *
 * @param details further fields: texts, numbers, booleans and lists of texts. The log escapes and
 *     shortens them, but it cannot recognize a secret
 */
public record AuditEvent(Action action, Origin origin, Map<String, Object> details) {

  /** The field that says {@link #UNKNOWN} or {@link #BEGUN}. Without it the line says "done". */
  public static final String OUTCOME = "outcome";

  /** The node has not heard whether the request took effect. */
  public static final String UNKNOWN = "unknown";

  /** The work goes on after the line. */
  public static final String BEGUN = "begun";

  public static AuditEvent of(Action action, Origin origin) {
    return new AuditEvent(action, origin, Map.of());
  }

  /** The deletion of a folder with all that is in it. */
  public static AuditEvent folderDeleted(Origin origin, String system, String path) {
    String plain =
        path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    return of(Action.FOLDER_DELETE, origin).with("system", system).with("path", plain);
  }

  /** The same with a further field. */
  public AuditEvent with(String name, Object value) {
    Map<String, Object> more = new LinkedHashMap<>(details);
    more.put(name, value);
    return new AuditEvent(action, origin, more);
  }
}
