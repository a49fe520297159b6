package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.ColumnNames;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A table's state at one version, made by replaying its actions ("Action Reconciliation"). */
final class Snapshot {

  /** A checkpoint repeats these in types that differ from table to table. */
  private static final List<String> PARSED = List.of("stats_parsed", "partitionValues_parsed");

  final String table;
  final Map<String, Action> tombstones = new LinkedHashMap<>();
  final Map<String, Action> transactions = new LinkedHashMap<>();
  final Map<String, Action> domains = new LinkedHashMap<>();

  private final Map<String, Action> files = new LinkedHashMap<>();
  private final boolean forWriter;
  private Action protocol;
  private Action metadata;
  private TableShape shape;
  private ColumnMapping mapping = ColumnMapping.NONE;
  private long version = -1;

  Snapshot(String table, boolean forWriter) {
    this.table = table;
    this.forWriter = forWriter;
  }

  /** For the writer of a table that is not there yet. */
  static Snapshot none(String table) {
    return new Snapshot(table, true);
  }

  /** Unknown actions are passed over: the protocol's version tells of those that matter. */
  void apply(String kind, Action action) {
    switch (kind) {
      case "protocol" -> protocol = action;
      case "metaData" -> metadata = action;
      case "add" -> add(action);
      case "remove" -> {
        files.remove(key(action));
        keep(tombstones, key(action), action);
      }
      case "txn" -> keep(transactions, action.text("appId"), action);
      case "domainMetadata" -> keep(domains, action.text("domain"), action);
      default -> {}
    }
  }

  private void add(Action file) {
    String key = key(file);
    tombstones.remove(key);
    Action needed =
        Action.of(
            "path",
            file.text("path"),
            "partitionValues",
            file.object("partitionValues"),
            "size",
            file.number("size"),
            "modificationTime",
            SchemaRules.timeOf(file),
            DeletionVectors.FIELD,
            file.fields().get(DeletionVectors.FIELD));
    files.put(key, forWriter ? withoutParsed(file) : needed);
  }

  private static Action withoutParsed(Action file) {
    Map<?, ?> fields = new LinkedHashMap<>(file.fields());
    PARSED.forEach(fields::remove);
    return new Action(fields);
  }

  private void keep(Map<String, Action> actions, String key, Action action) {
    if (forWriter) {
      actions.put(key, action);
    }
  }

  /** A logical file is a path and a deletion vector. */
  String key(Action file) {
    String path = FilePaths.resolved(table, file.text("path"));
    Map<?, ?> vector = file.object(DeletionVectors.FIELD).fields();
    return !DeletionVectors.isIn(file)
        ? path
        : path
            + "\0"
            + vector.get("storageType")
            + vector.get("pathOrInlineDv")
            + "@"
            + vector.get("offset");
  }

  /** Ends a version's actions. Throws an {@link InvalidJobException} unless we can read it. */
  Snapshot reached(long number) {
    version = number;
    if (protocol == null || metadata == null) {
      throw new InvalidJobException(
          "the log of %s is damaged: it has no %s"
              .formatted(table, protocol == null ? "protocol" : "metaData"));
    }
    try {
      Features.checkReader(this);
      mapping = Mappings.of(this);
      List<Column> columns = Schema.columns(schema());
      shape =
          new TableShape(
              columns,
              metadata.texts("partitionColumns").stream()
                  .map(name -> named(columns, name))
                  .toList());
    } catch (InvalidJobException refused) {
      throw refused;
    } catch (IllegalArgumentException e) {
      throw new InvalidJobException(table + " cannot be read: " + e.getMessage(), e);
    }
    return this;
  }

  private static String named(List<Column> columns, String name) {
    return ColumnNames.of(columns).stream()
        .filter(name::equalsIgnoreCase)
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("its schema lacks the partition column " + name));
  }

  long version() {
    return version;
  }

  boolean exists() {
    return version >= 0;
  }

  Action protocol() {
    return protocol;
  }

  Action metadata() {
    return metadata;
  }

  /** The table's properties, such as {@code delta.appendOnly}. */
  Action properties() {
    return metadata.object("configuration");
  }

  /** See {@link TableState#definition}. */
  String definition() {
    return List.of(metadata.text("id"), loggedSchema(), shape.partitionedBy(), mapping.byId())
        .toString();
  }

  /** As the writers have to take it. */
  Action schema() {
    return SchemaRules.typedBy(loggedSchema(), files());
  }

  Action loggedSchema() {
    return Schema.parse(metadata.text("schemaString"));
  }

  TableShape shape() {
    return shape;
  }

  ColumnMapping mapping() {
    return mapping;
  }

  /** The {@code add} of each current file. */
  Collection<Action> files() {
    return files.values();
  }
}
