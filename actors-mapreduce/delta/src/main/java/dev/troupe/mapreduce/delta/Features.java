package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.api.InvalidJobException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Refuses a table that demands of its readers or writers what we do not do ("Table Features"). */
final class Features {

  private static final int NEWEST_READER = 3;

  private static final Set<String> READ =
      Set.of(
          "columnMapping",
          "deletionVectors",
          "timestampNtz",
          "typeWidening",
          "typeWidening-preview",
          "v2Checkpoint",
          "vacuumProtocolCheck");

  private static final int NEWEST_WRITER = 7;

  /** Besides those that are read. Most of these are refused once a table makes use of them. */
  private static final Set<String> WRITTEN =
      Set.of(
          "allowColumnDefaults",
          "appendOnly",
          "changeDataFeed",
          "checkConstraints",
          "domainMetadata",
          "generatedColumns",
          "identityColumns",
          "invariants");

  /** The features that a column uses, by the beginning of a key in its metadata. */
  private static final Map<String, String> OF_COLUMNS =
      Map.of(
          "delta.invariants", "invariants",
          "delta.generationExpression", "generatedColumns",
          "delta.identity.", "identityColumns",
          "__COLLATIONS", "collations");

  /** Any other key of Delta Lake's in a column's metadata may be a rule that we do not know. */
  private static final Pattern HARMLESS_KEY =
      Pattern.compile("(?s)(?!delta\\.).*|delta\\.(columnMapping\\..*|typeChanges)");

  /** A change data feed adds these columns to the table's. */
  private static final Pattern OF_FEED =
      Pattern.compile("(?i)_change_type|_commit_(version|timestamp)");

  private static final String LOCAL_TIMES = "timestampNtz";

  private Features() {}

  static void checkReader(Snapshot table) {
    long version = table.protocol().number("minReaderVersion");
    Set<String> lacking = new TreeSet<>(table.protocol().texts("readerFeatures"));

    lacking.removeAll(READ);
    if (version > NEWEST_READER) {
      lacking.add("reader version " + version);
    }

    String format = table.metadata().object("format").text("provider");
    if (!format.equalsIgnoreCase("parquet")) {
      lacking.add("files of " + format);
    }
    if (!lacking.isEmpty()) {
      throw new InvalidJobException(
          ("%s is a table of Delta Lake whose readers need %s, which Troupe lacks; copy it to a"
                  + " table without that, or use ALTER TABLE ... DROP FEATURE in Spark")
              .formatted(table.table, String.join(" and ", lacking)));
    }
  }

  /** For a writer that adds and removes no rows. */
  static void checkProtocol(Snapshot table) {
    refuse(table, lackedByProtocol(table));
  }

  private static Set<String> lackedByProtocol(Snapshot table) {
    long version = table.protocol().number("minWriterVersion");
    Set<String> lacking = new TreeSet<>(table.protocol().texts("writerFeatures"));
    lacking.removeAll(READ);
    lacking.removeAll(WRITTEN);
    if (version > NEWEST_WRITER) {
      lacking.add("writer version " + version);
    }
    return lacking;
  }

  static void checkWriter(Snapshot table, boolean replaces) {
    Set<String> lacking = lackedByProtocol(table);
    for (Object property : table.properties().fields().keySet()) {
      if (property.toString().toLowerCase(Locale.ROOT).startsWith("delta.constraints.")) {
        lacking.add("checkConstraints (" + property + ")");
      }
    }
    Schema.walk(table.schema()).forEach(field -> lacking.addAll(usedBy(field)));
    if (replaces && hasFeed(table)) {
      lacking.add("changeDataFeed (but for appends)");
    }
    refuse(table, lacking);
    if (replaces && table.properties().isTrue("delta.appendOnly")) {
      throw new InvalidJobException(
          table.table + " has the property delta.appendOnly, so it takes only --mode append");
    }
  }

  private static void refuse(Snapshot table, Set<String> lacking) {
    if (!lacking.isEmpty()) {
      throw new InvalidJobException(
          ("%s is a table of Delta Lake whose writers need %s, which Troupe lacks; write another"
                  + " table, and insert its rows with Spark or deltalake")
              .formatted(table.table, String.join(" and ", lacking)));
    }
  }

  private static List<String> usedBy(Action field) {
    return field.object("metadata").fields().keySet().stream()
        .map(String::valueOf)
        .flatMap(
            key ->
                OF_COLUMNS.keySet().stream()
                    .filter(key::startsWith)
                    .map(OF_COLUMNS::get)
                    .findAny()
                    .or(() -> Optional.of(key).filter(HARMLESS_KEY.asMatchPredicate().negate()))
                    .stream())
        .map(feature -> feature + " (column " + field.text("name") + ")")
        .toList();
  }

  private static boolean hasFeed(Snapshot table) {
    return table.properties().isTrue("delta.enableChangeDataFeed")
        || table.properties().isTrue("delta.enableChangeDataCapture");
  }

  /** Says so if a column has a name that the table's change data feed needs. */
  static Optional<String> reservedIn(Snapshot table, Action schema) {
    return schema.objects("fields").stream()
        .map(field -> field.text("name"))
        .filter(name -> hasFeed(table) && OF_FEED.matcher(name).matches())
        .findFirst()
        .map("its change data feed reserves the name of the column %s"::formatted);
  }

  /** The oldest protocol for a new table, so that most programs read it. */
  static Action protocolFor(Action schema) {
    return hasLocalTimes(schema)
        ? Action.of(
            "minReaderVersion",
            NEWEST_READER,
            "minWriterVersion",
            NEWEST_WRITER,
            "readerFeatures",
            List.of(LOCAL_TIMES),
            "writerFeatures",
            List.of(LOCAL_TIMES))
        : Action.of("minReaderVersion", 1, "minWriterVersion", 2);
  }

  /** Says so if the schema needs a newer protocol, which would lock out the table's readers. */
  static Optional<String> lackedFor(Snapshot table, Action schema) {
    return hasLocalTimes(schema) && !table.protocol().texts("readerFeatures").contains(LOCAL_TIMES)
        ? schema.objects("fields").stream()
            .filter(Features::hasLocalTimes)
            .findFirst()
            .map(
                field ->
                    "the column %s is a LocalDateTime, and the table lacks the feature %s; use an Instant"
                        .formatted(field.text("name"), LOCAL_TIMES))
        : Optional.empty();
  }

  private static boolean hasLocalTimes(Action type) {
    return Schema.typeNames(type).anyMatch("timestamp_ntz"::equals);
  }
}
