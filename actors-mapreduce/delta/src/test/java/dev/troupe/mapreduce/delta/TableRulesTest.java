package dev.troupe.mapreduce.delta;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.formats.parquet.FileStatistics;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.Constraints;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the properties and the columns' metadata of other writers' tables ask of a run. */
class TableRulesTest {
  private static final String PAIR =
      ":{'type':'struct','fields':[%s,%s]}".formatted(Logs.field("a long"), Logs.field("b string"));

  private static Snapshot table(String partitions, String properties, String... fields) {
    Snapshot table = new Snapshot("/t", true);
    String entry = Logs.OLDEST + "\n" + Logs.metadata(partitions, properties, fields);
    LogFiles.parse("0.json", entry.getBytes(UTF_8), table::apply);
    return table.reached(0);
  }

  private static CommitRules run(Snapshot table, String input, String... parameters) {
    return new CommitRules(
        table,
        new TableWrite(
            "/t", "/run", List.of(input), Logs.parameters(parameters), Optional.empty()));
  }

  private static String property(String nameAndValue) {
    return "'delta." + nameAndValue.replace("=", "':'") + "'";
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "compatibility.symlinkFormatManifest.enabled=true",
        "universalFormat.enabledFormats=hudi",
        "enableInCommitTimestamps=true",
        "enableIcebergCompatV2=true",
        "writePartitionColumnsToParquet=false",
        "parquet.compression.codec=brotli",
        "parquet.format.version=2.12.0",
        "dataSkippingNumIndexedCols=some",
        "appendonly=true",
        "ofTomorrow=1"
      })
  void aPropertyThatIsNotHonouredIsRefusedUnlessTheUserPassesOverIt(String text) {
    Snapshot table = table("", property(text), "id long");
    String name = "delta." + text.substring(0, text.indexOf('='));

    for (String mode : List.of("output.mode=append", "output.mode=replace-all")) {
      assertThatThrownBy(run(table, "/in", mode)::checkTable)
          .hasMessageContaining("-D output.ignore-properties=" + name);
      run(table, "/in", mode, "output.ignore-properties=" + name).checkTable();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "compatibility.symlinkFormatManifest.enabled=FALSE",
        "universalFormat.enabledFormats=",
        "autoOptimize.optimizeWrite=true",
        "logRetentionDuration=interval 2 days",
        "rowTracking.materializedRowIdColumnName=x",
        "isolationLevel=WriteSerializable",
        "parquet.compression.codec=ZSTD"
      })
  void everydayPropertiesPass(String text) {
    Snapshot table = table("", property(text) + ",'owner':'ann'", "id long");

    run(table, "/in", "output.mode=replace-all").checkTable();
    TableProperties.checkForUpkeep(table);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "checkpointInterval=3|id,x.y,pay",
        "dataSkippingStatsColumns=ID, pair.a|id",
        "dataSkippingStatsColumns=`x.y`,pay|x.y,pay",
        "dataSkippingStatsColumns=x.y|''",
        "dataSkippingStatsColumns=|''",
        "dataSkippingNumIndexedCols=0|''",
        "dataSkippingNumIndexedCols=3|id",
        "dataSkippingNumIndexedCols=4|id,x.y",
        "dataSkippingNumIndexedCols=-1|id,x.y,pay"
      })
  void onlyIndexedColumnsReachTheLog(String text, String expected) {
    Snapshot table =
        table(
            "'day'", property(text), "day long", "id long", "pair " + PAIR, "x.y long", "pay long");

    assertThat(String.join(",", statistics(table, 1L, 2L).get("nullCount").asMap().keySet()))
        .isEqualTo(expected);
  }

  private static JsonValue statistics(Snapshot table, Object min, Object greatest) {
    var file =
        new FileStatistics(
            2,
            Map.of("id", new FileStatistics.OfColumn(0, min, greatest)),
            Constraints.of(Map.of()));
    return JsonValue.parse(
        new Statistics(table.shape(), ColumnMapping.NONE, table.properties()).of(file));
  }

  @Test
  void stringsAreCutToTheTablesPrefix() {
    Snapshot table = table("", property("dataSkippingStringPrefixLength=2"), "id string");
    JsonValue cut = statistics(table, "anna", "zoe");

    assertThat(cut.get("minValues").get("id").asString()).isEqualTo("an");
    assertThat(cut.get("maxValues").get("id").asString()).isEqualTo("zp");
    assertThat(statistics(table, "a", "z\uD7FFe").asMap())
        .containsOnlyKeys("numRecords", "nullCount");
  }

  @Test
  void lengthsAreFoundAtAnyDepth() {
    String map =
        ":{'type':'map','keyType':'string','valueType'%s},'metadata':{'__CHAR_VARCHAR_TYPE_STRING':'%s'}";

    assertThat(
            ColumnMetadata.lengths(
                table("", "", "m " + map.formatted(PAIR, "map<string,struct<a:bigint,b:char(3)>>"))
                    .schema()))
        .isEqualTo(Map.of("m.value.b", 3));
    assertThatThrownBy(
            () ->
                ColumnMetadata.lengths(
                    table("", "", "m " + map.formatted(PAIR, "char(3)")).schema()))
        .hasMessageContaining("cannot check");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "dataSkippingStatsColumns=id|long|other long|dataSkippingStatsColumns names id",
        "enableChangeDataCapture=true|long|_change_type string|reserves the name",
        "appendOnly=false|:'long','metadata':{'CURRENT_DEFAULT':'1'}|id string|has a DEFAULT"
      })
  void newColumnsBreakNoRule(String text, String type, String field, String cause) {
    CommitRules rules =
        run(table("", property(text), "id " + type), "/in", "output.mode=replace-all");
    TableShape after = table("", "", field).shape();

    assertThatThrownBy(() -> rules.schema(after)).hasMessageContaining(cause);
  }

  @Test
  void aSerializableTableTakesNoAppendThatHasReadStaleRows() {
    Snapshot table = table("", property("isolationLevel=Serializable"), "id long");
    Action added = Action.of("path", "a", "dataChange", true);

    run(table, "/in", "output.mode=append").checkConflict(file -> false, "add", added);
    assertThatThrownBy(
            () -> run(table, "/t", "output.mode=append").checkConflict(file -> false, "add", added))
        .hasMessageContaining("delta.isolationLevel");
  }

  @ParameterizedTest
  @CsvSource({
    "2026-12-01 09:00:00, part-0.c000.parquet, false",
    "2026-12-01 09:00:00.000005, part-0.c000.parquet, false",
    "2026-12-01 09:00:00.000005, part-0-c000.parquet, true",
    "2026-12-01 09:00:00.000000, part-m-0.parquet, true",
    "2026-12-01T09:00:00Z, part-0.c000.parquet, true"
  })
  void aPartitionsTimeIsReadOnlyIfItsZoneIsKnown(String time, String name, boolean known) {
    Snapshot table = table("'at'", "", "at timestamp", "id long");
    Action file = Action.of("path", "at=x/" + name, "partitionValues", Map.of("at", time));
    PartitionValues values = new PartitionValues(table, new Parameters(Map.of()));

    if (known) {
      assertThat((Instant) values.of(file).get("at")).asString().startsWith("2026-12-01T09:00");
    } else {
      assertThatThrownBy(() -> values.of(file)).hasMessageContaining(PartitionValues.ZONE);
    }
  }
}
