package dev.troupe.aurora.postgres;

import dev.troupe.aurora.expressions.Declarations;
import dev.troupe.aurora.expressions.Declarations.StoredZone;
import dev.troupe.aurora.expressions.SessionZone;
import dev.troupe.aurora.postgres.values.TypeSettings;
import dev.troupe.aurora.postgres.wire.PgError;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Holds the settings of SET and SHOW. A value that would not take effect is refused. */
final class Variables {
  static final String READ_ONLY = "default_transaction_read_only";
  static final String ISOLATION = "default_transaction_isolation";

  /** The entries of a client's first message that are no settings. */
  private static final Pattern LOGIN = Pattern.compile("user|database|options|_pq_\\..*");

  static final String TYPES = "postgres_types";
  static final String STYLE = "type_style";
  private static final String ZONE = "timezone";
  private static final String STORED_ZONE = "stored_time_zone";

  /** Pools send these at each login. They change no answer, so they only get a warning. */
  private static final Pattern TUNING =
      Pattern.compile(
          "(lock|transaction|idle_.*)_timeout|jit|geqo|.*work_mem|synchronous_commit|plan_cache_mode|(enable|tcp|log)_.*");

  private static final String TRUE = "on|t|true|y|yes|1";
  private static final String FALSE = "off|f|false|n|no|0";
  private static final String TIMEOUT = "statement_timeout";
  private static final int MAX_LENGTH = 256;
  private static final Pattern DURATION = Pattern.compile("([0-9]{1,9}) ?(ms|s|min|h|)");

  /**
   * @param reported whether the client hears its value at the start and after each change
   * @param allowed the values that SET takes
   */
  private record Variable(String name, String initial, boolean reported, String allowed) {}

  private static final Map<String, Variable> KNOWN = new LinkedHashMap<>();

  static {
    List.of(
            // Clients choose their messages by it.
            new Variable("server_version", "15.0 (Troupe, with SQLite's dialect)", true, null),
            new Variable("server_version_num", "150000", false, null),
            new Variable("server_encoding", "UTF8", true, null),
            new Variable("integer_datetimes", "on", true, null),
            new Variable("is_superuser", "off", true, null),
            new Variable("in_hot_standby", "off", true, null),
            new Variable("transaction_isolation", "serializable", false, null),
            new Variable("standard_conforming_strings", "on", true, TRUE),
            new Variable("client_encoding", "UTF8", true, "'?(UTF-?8|UNICODE|SQL_ASCII)'?"),
            new Variable(READ_ONLY, "off", true, TRUE + "|" + FALSE),
            new Variable(
                ISOLATION,
                "serializable",
                false,
                "serializable|repeatable read|read (un)?committed"),
            new Variable("bytea_output", "hex", false, "hex"),
            new Variable(TYPES, "auto", false, "auto|dates|" + TRUE + "|" + FALSE),
            new Variable(STYLE, "plain", false, "plain|strict|numeric|json|jdbc|printed"),
            new Variable(STORED_ZONE, "unknown", false, "unknown|utc|local"),
            new Variable(TIMEOUT, "0", false, DURATION.pattern()),
            new Variable("application_name", "", true, ".*"),
            new Variable("DateStyle", "ISO, MDY", true, "ISO.*"),
            new Variable("TimeZone", "UTC", true, ".*"),
            new Variable(
                "IntervalStyle", "postgres", true, "postgres(_verbose)?|sql_standard|iso_8601"),
            new Variable("extra_float_digits", "1", false, "[123]"),
            new Variable("client_min_messages", "notice", false, ".*"),
            new Variable("search_path", "public", false, "(.*,)? *\"?(public|main)\"? *(,.*)?"))
        .forEach(it -> KNOWN.put(it.name().toLowerCase(Locale.ROOT), it));
  }

  private final Map<String, String> values = new HashMap<>();
  private final RefusedSettings refused = new RefusedSettings();
  private final Replies replies;
  private final BooleanSupplier checksTypes;

  /** What the client chose when it connected, and what RESET returns to. */
  private Map<String, String> atStart;

  private long timeoutMillis;
  private TypeSettings types;
  private String user;
  private String database;

  Variables(Replies replies, BooleanSupplier checksTypes) {
    this.checksTypes = checksTypes;
    this.replies = replies;
  }

  /** Takes the settings of a client's first message, and reports all. */
  void start(Map<String, String> wanted) {
    wanted.forEach(
        (name, value) -> {
          if (TUNING.matcher(name).matches()) {
            replies.warning("01000", "parameter \"" + name + "\" has no effect here");
          } else if (!LOGIN.matcher(name).matches()) {
            values.put(name, checked(known(name), value));
          }
        });
    user = wanted.getOrDefault("user", "");
    database = wanted.getOrDefault("database", user);
    LoginDefaults.of(wanted).forEach(values::putIfAbsent);
    atStart = Map.copyOf(values);
    KNOWN.keySet().forEach(this::changed);
  }

  String get(String name) {
    return values.getOrDefault(name, known(name).initial());
  }

  ZoneId zone() {
    return types().session().zone();
  }

  TypeSettings types() {
    if (types == null || types.session().checksTypes() != checksTypes.getAsBoolean()) {
      String stored = get(STORED_ZONE).replace("unknown", "checked").toUpperCase(Locale.ROOT);
      var style = TypeSettings.Style.valueOf(get(STYLE).toUpperCase(Locale.ROOT));
      ZoneId zone = SessionZone.of(get(ZONE)).orElseThrow();
      types =
          new TypeSettings(
              style,
              get(TYPES),
              new Declarations(
                  StoredZone.valueOf(stored), zone, checksTypes.getAsBoolean(), List.of()));
    }
    return types;
  }

  void set(Command.SetVariable set, boolean inTransaction) {
    if (set.name() == null) {
      refused.clear();
    } else if (refused.remove(set.name())
        && set.value() == null
        && !KNOWN.containsKey(set.name())) {
      return;
    }
    try {
      apply(set);
    } catch (PgError error) {
      if (set.value() != null && !holdsAnyway(set)) {
        refused.add(set.name(), inTransaction);
      }
      throw error;
    }
  }

  private boolean holdsAnyway(Command.SetVariable set) {
    return switch (set.name()) {
      case "role", "session_authorization" -> set.value().equals(user);
      case "transaction_read_only" -> set.value().matches("(?i)" + FALSE);
      default -> false;
    };
  }

  /** A client that rolls back counts on no SET of its transaction. */
  void transactionEnds(boolean commit) {
    refused.transactionEnds(commit);
  }

  /** Throws while the client may believe in a setting that does not hold. */
  void requireAsAsked() {
    refused.requireNone();
  }

  private void apply(Command.SetVariable set) {
    types = null;
    for (String name : set.name() == null ? List.copyOf(values.keySet()) : List.of(set.name())) {
      Variable variable = known(name);
      values.put(
          name,
          set.value() == null
              ? atStart.getOrDefault(name, variable.initial())
              : checked(variable, set.value()));
      changed(name);
    }
  }

  String user() {
    return user;
  }

  String database() {
    return database;
  }

  boolean wantsWarnings() {
    return !get("client_min_messages").equalsIgnoreCase("error");
  }

  boolean readOnly() {
    return "on".equalsIgnoreCase(values.get(READ_ONLY));
  }

  /** Zero for none. */
  long timeoutMillis() {
    return timeoutMillis;
  }

  private void changed(String name) {
    if (known(name).reported()) {
      replies.parameterStatus(known(name).name(), get(name));
    }
    timeoutMillis = millis(get(TIMEOUT));
  }

  private static String checked(Variable variable, String value) {
    if (variable.allowed() == null) {
      throw new PgError("55P02", "parameter \"" + variable.name() + "\" cannot be changed");
    }
    if (value.length() > MAX_LENGTH || !value.matches("(?is)" + variable.allowed())) {
      throw new PgError(
          "22023",
          "parameter \"%s\" takes up to %s characters that match %s"
              .formatted(variable.name(), MAX_LENGTH, variable.allowed()));
    }
    return canonical(variable, value);
  }

  /** As PostgreSQL reports it. Drivers compare the text, and libpq takes ON for off. */
  private static String canonical(Variable variable, String value) {
    String lower = value.toLowerCase(Locale.ROOT);
    return switch (variable.name()) {
      case "application_name", "extra_float_digits" -> value;
      case "client_encoding" -> variable.initial();
      case "DateStyle" ->
          lower.matches(".*(dmy|euro).*") && !lower.contains("noneuro")
              ? "ISO, DMY"
              : lower.contains("ymd") ? "ISO, YMD" : variable.initial();
      case "TimeZone" ->
          SessionZone.of(value)
              .map(SessionZone::name)
              .orElseThrow(
                  () ->
                      new PgError(
                          "22023",
                          "no such time zone: " + value + "; write one such as Europe/Berlin"));
      case "search_path" -> value.replaceAll("(?<!\")\\$user", "\"$0\"");
      case TIMEOUT -> duration(millis(lower));

      default -> lower.matches(TRUE) ? "on" : lower.matches(FALSE) ? "off" : lower;
    };
  }

  private static long millis(String duration) {
    Matcher time = DURATION.matcher(duration);
    return time.matches()
        ? Long.parseLong(time.group(1))
            * Map.of("s", 1_000, "min", 60_000, "h", 3_600_000).getOrDefault(time.group(2), 1)
        : 0;
  }

  private static String duration(long millis) {
    if (millis % 1_000 != 0 || millis == 0) {
      return millis == 0 ? "0" : millis + "ms";
    } else if (millis % 60_000 != 0) {
      return millis / 1_000 + "s";
    }
    return millis % 3_600_000 == 0 ? millis / 3_600_000 + "h" : millis / 60_000 + "min";
  }

  private static Variable known(String name) {
    Variable variable = KNOWN.get(name);
    if (variable == null) {
      throw new PgError("42704", "unrecognized configuration parameter \"" + name + "\"");
    }
    return variable;
  }
}
