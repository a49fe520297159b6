package dev.troupe.aurora.expressions;

import dev.troupe.aurora.expressions.Declarations.StoredZone;
import dev.troupe.aurora.expressions.Type.Origin;
import dev.troupe.aurora.tokens.TokenEditor;
import dev.troupe.aurora.types.TimeText;
import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * Gives a time the one spelling of a type. A statement calls {@link Functions} for that. The schema
 * cannot, and knows the session's zone only through CURRENT_DATE and CURRENT_TIME.
 */
record TimeConversions(Source in) {
  private static final String LOCAL_CLOCK = "(CURRENT_DATE || ' ' || CURRENT_TIME)";
  private static final String CLOCK = "(?i)CURRENT_TIMESTAMP|'now'";

  /** Converts as PostgreSQL's cast does. A text that is no time yet is in the session's zone. */
  Term to(Kind kind, Term it) {
    return to(kind, it, in.declarations.zone());
  }

  Term to(Kind kind, Term it, ZoneId zone) {
    Kind from = it.kind();
    if (from == kind && !it.type().hasSpellings()) {
      return it;
    } else if (from.isTemporal()
        && from != kind
        && (from == Kind.TIME || (from == Kind.DATE && kind == Kind.TIME))) {
      throw Operations.refusal("mixing a " + from, kind);
    } else if (it.type().origin() == Origin.ANY_ZONE && kind != from && !isUtc(zone)) {
      throw TypedSql.refusal(
          "datetime() of a text as a " + kind, "its argument with ::timestamp or ::timestamptz");
    } else if (in.inSchema && !isLiteral(it)) {
      return in.replace(it.as(kind), plain(kind, it));
    }
    if (from == Kind.TIMESTAMPTZ) {
      // A stored moment without a zone is in UTC.
      call(it, "TIMESTAMPTZ", it.type().origin() == Origin.PARAMETER ? zone : ZoneOffset.UTC);
      if (kind != from) {
        call(call(it, "LOCAL", zone), kind.name(), "");
      }
    } else {
      if (from.isTemporal() && from != kind && (it.type().hasSpellings() || from == Kind.DATE)) {
        call(it, from.name(), "");
      }
      call(it, kind.name(), zone);
    }
    return it.as(kind);
  }

  /** The value that is compared, grouped or sorted in its place. */
  Term exact(Term it) {
    return it.kind().isTemporal() ? to(it.kind(), asWritten(it, it.type())) : it;
  }

  /** An unchecked TIMESTAMP loses its offset, unless the offsets show that moments were meant. */
  Term asWritten(Term it, Type column) {
    return mayBeMoment(column)
        ? in.replace(it.as(Kind.TIMESTAMP), Functions.call(Functions.WRITTEN, in.text(it), 0))
        : it;
  }

  /** A copy of an unchecked TIMESTAMP must not drop an offset that may have been meant. */
  Term keepingItsMeaning(Term it, Type column) {
    return column.kind() == Kind.TIMESTAMPTZ && mayBeMoment(it.type())
        ? call(it, "IN_ZONE", in.declarations.zone())
        : asWritten(it, it.type());
  }

  private boolean mayBeMoment(Type column) {
    return column.kind() == Kind.TIMESTAMP
        && column.origin() == Origin.UNCHECKED_COLUMN
        && in.declarations.storedZone() == StoredZone.CHECKED
        && !in.inSchema;
  }

  /** Wraps it in one of the operations of {@link TimeTexts}, which a literal gets at once. */
  Term call(Term it, String operation, Object argument) {
    String text = in.text(it);
    return in.replace(
        it,
        isLiteral(it)
            ? "'%s'"
                .formatted(
                    Functions.apply(operation, TokenEditor.unquoted(text), argument)
                        .toString()
                        .replace("'", "''"))
            : Functions.call(operation, text, "'" + argument + "'"));
  }

  boolean isLiteral(Term it) {
    return it.first() >= 0 && in.text(it).matches("'[^']*'");
  }

  private static boolean isUtc(ZoneId zone) {
    return zone.equals(ZoneOffset.UTC);
  }

  private String plain(Kind kind, Term it) {
    String text = in.text(it);
    Origin origin = it.type().origin();
    if (it.kind() == Kind.TIMESTAMPTZ && it.type().isOfSqlite() && !text.contains("subsec")) {
      String local = text.replaceAll(CLOCK, LOCAL_CLOCK);
      if (kind == Kind.TIMESTAMPTZ) {
        return "(%s || '%s')".formatted(text, TimeText.UTC);
      } else if (!local.equals(text) || origin == Origin.ANY_ZONE) {
        return kind == Kind.TIMESTAMP ? local : "(%s(%s))".formatted(kind, local);
      }
    } else if (it.kind() == Kind.TIMESTAMP && kind == Kind.DATE) {
      return "(date(substr(CAST(%s AS TEXT), 1, 10)))".formatted(text);
    } else if (it.kind() == Kind.DATE && kind == Kind.TIMESTAMP) {
      return "(datetime(%s))".formatted(text);
    }
    throw TypedSql.refusal(
        "in the schema, this %s as a %s".formatted(it.kind(), kind),
        "datetime(x), date(x, '+00:00') or time(x) for each side, which go by UTC");
  }
}
