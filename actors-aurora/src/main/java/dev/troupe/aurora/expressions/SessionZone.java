package dev.troupe.aurora.expressions;

import dev.troupe.aurora.expressions.Type.Origin;
import dev.troupe.aurora.types.TimeCollation;
import java.time.ZoneId;
import java.util.List;

/** Moves a TIMESTAMPTZ to the zone that the client has named, where PostgreSQL begins its days. */
record SessionZone(Source in) {
  /** The schema serves all sessions, so it stays in UTC. */
  boolean applies() {
    return in.declarations.hasOwnZone() && !in.inSchema;
  }

  /** SQLite's datetime() keeps its own meaning. */
  boolean appliesTo(Term it) {
    return applies() && it.kind() == Kind.TIMESTAMPTZ && it.type().origin() != Origin.FUNCTION;
  }

  /** Whether an instant meets a date, or a client's time without a zone. */
  boolean decides(List<Term> compared) {
    String local = TimeCollation.TROUPE_TIME_LOCAL.name();
    return compared.stream().anyMatch(this::appliesTo)
        && compared.stream().anyMatch(it -> it.kind() == Kind.DATE || it.collation().equals(local));
  }

  /** A stored time without a zone stays as written, unless a day is sought and it is in UTC. */
  void move(Term it, boolean forDay) {
    boolean storedInUtc =
        it.type().origin() == Origin.UTC_COLUMN
            || in.declarations.storedZone() == TimeCollation.TROUPE_TIME_UTC;
    boolean utc = !it.type().isStored() || (forDay && storedInUtc);
    in.replace(it, Functions.call(utc ? "UTC_IN_ZONE" : "IN_ZONE", in.text(it), "'" + id() + "'"));
  }

  void toToday(Term it) {
    if (applies()) {
      move(in.replace(it, "CURRENT_TIMESTAMP"), true);
      in.replace(it, Functions.call("DATE", in.text(it), 0));
    }
  }

  private String id() {
    String name = in.declarations.zone();
    if (name.matches("(GMT|UTC)[-+](\\d|(0\\d|1[0-4])(:[0-5]\\d)?)")) {
      return (name.charAt(3) == '+' ? "-" : "+") + name.substring(4); // POSIX counts westward.
    }
    return ZoneId.getAvailableZoneIds().stream()
        .filter(name::equalsIgnoreCase)
        .findAny()
        .orElseThrow(
            () ->
                TypedSql.refusal(
                    "a day in the zone " + name,
                    "a zone such as Asia/Tokyo at login, or SET TIME ZONE 'UTC'"));
  }
}
