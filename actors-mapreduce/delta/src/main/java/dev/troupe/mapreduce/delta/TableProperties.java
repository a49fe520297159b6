package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Refuses to write a table that has a property which we do not honour, or do not know. */
final class TableProperties {

  /** Names the properties that a run passes over. */
  static final String IGNORE = "output.ignore-properties";

  private static final String CODEC = "delta.parquet.compression.codec";

  /** The values that we honour, and the names that have them. Both are patterns. */
  private static final Map<String, String> HONOURED =
      Map.of(
          // Rules that we follow, hints on the size and place of files, permissions that we leave
          // unused, and notes on features, of which the protocol tells whether they are in force.
          ".*",
          """
          appendOnly | enableChangeData(Feed|Capture) | constraints\\..* | columnMapping\\.(mode|maxColumnId)
          | checkpointInterval | checkpoint\\.writeStatsAs(Json|Struct) | dataSkippingStatsColumns
          | (log|deletedFile|setTransaction|checkpoint|sample)RetentionDuration | enableExpiredLogCleanup
          | autoOptimize(\\.autoCompact|\\.optimizeWrite)? | targetFileSize | tuneFileSizesForRewrites
          | randomizeFilePrefixes | randomPrefixLength | enableFullRetentionRollback
          | enable(DeletionVectors|TypeWidening|VariantShredding|MaterializePartitionColumnsFeature)
          | min(Reader|Writer)Version | feature\\..* | ignoreProtocolDefaults
          | dropFeatureTruncateHistory\\.retentionDuration | requireCheckpointProtectionBeforeVersion
          | inCommitTimestampEnablement(Version|Timestamp) | rowTrackingSuspended
          | rowTracking\\.materializedRow(Id|CommitVersion)ColumnName | last(UpdateVersion|CommitTimestamp)
          | castIcebergTimeType | ignoreIcebergBucketPartition | universalformat\\.config\\..*
          | universalFormat\\.iceberg\\.atomicConversion\\.supported
          """,
          "false",
          """
          compatibility\\.symlinkFormatManifest\\.enabled
          | enable(RowTracking|InCommitTimestamps(-preview)?|Iceberg(Writer)?CompatV\\d)
          """,
          "true",
          "writePartitionColumnsToParquet",
          "",
          "universalFormat\\.enabledFormats",
          "-1|\\d{1,9}",
          "dataSkippingNumIndexedCols",
          "\\d{1,9}",
          "dataSkippingStringPrefixLength",
          "classic|v2",
          "checkpointPolicy",
          "(Write)?Serializable|SnapshotIsolation",
          "isolationLevel",
          "uncompressed|none|snappy|gzip|zstd|lz4_raw",
          "parquet\\.compression\\.codec",
          "1\\.0\\.0",
          "parquet\\.format\\.version");

  private final Snapshot table;
  private final Action values;

  TableProperties(Snapshot table, Map<String, String> parameters) {
    this.table = table;
    Map<?, ?> all = new LinkedHashMap<>(table.exists() ? table.properties().fields() : Map.of());
    TableParameters.names(parameters.getOrDefault(IGNORE, "")).forEach(all::remove);
    values = new Action(all);
  }

  /** For a command that writes no rows, and takes no parameters. */
  static void checkForUpkeep(Snapshot table) {
    String ofFiles = CODEC + ",delta.parquet.format.version,delta.writePartitionColumnsToParquet";
    new TableProperties(table, Map.of(IGNORE, ofFiles)).check(false);
  }

  /** Those that the run does not pass over. */
  Action values() {
    return values;
  }

  void check(boolean takesParameters) {
    List<String> refused =
        values.fields().keySet().stream()
            .map(String::valueOf)
            .filter(name -> name.regionMatches(true, 0, "delta.", 0, 6) && !isHonoured(name))
            .sorted()
            .toList();
    if (!refused.isEmpty()) {
      throw new InvalidJobException(
          "%s has the property %s, which Troupe cannot honour; use the table's own writer, or unset that%s"
              .formatted(
                  table.table,
                  String.join(
                      " and ",
                      refused.stream().map(name -> name + " = '" + text(name) + "'").toList()),
                  takesParameters
                      ? ", or pass over it with -D " + IGNORE + "=" + String.join(",", refused)
                      : ""));
    }
  }

  private boolean isHonoured(String name) {
    return HONOURED.entrySet().stream()
        .anyMatch(
            rule ->
                Pattern.matches("(?x)delta\\.(" + rule.getValue() + ")", name)
                    && Pattern.matches("(?is)" + rule.getKey(), text(name)));
  }

  private String text(String name) {
    return values.textOr(name, "").strip();
  }

  /** The table's compression, by the name that jobs have for it. */
  Optional<String> codec() {
    return Optional.of(text(CODEC).toLowerCase(Locale.ROOT))
        .filter(name -> !name.isEmpty())
        .map(name -> name.replace("uncompressed", "none").replace("_raw", ""));
  }

  /** Whether the table asks that a run fails if the rows which it has read have changed. */
  boolean isSerializable() {
    return text("delta.isolationLevel").toLowerCase(Locale.ROOT).endsWith("serializable");
  }
}
