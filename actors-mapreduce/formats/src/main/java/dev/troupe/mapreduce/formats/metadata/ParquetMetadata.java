package dev.troupe.mapreduce.formats.metadata;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.task.decimal.WrittenScales;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.Constraints;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The notes of a Parquet file.
 *
 * @param writer the name and version of the program that wrote it
 */
public record ParquetMetadata(String writer, Map<String, String> notes) {

  /** Whether a note with this key can matter. */
  public static boolean isKnown(String key) {
    return List.of(
                ArrowSchema.KEY,
                PandasTypes.KEY,
                GatheredNotes.GEO,
                TextTimes.KEY,
                Constraints.NOTE,
                WrittenScales.KEY,
                DeclaredColumns.KEY)
            .contains(key)
        || key.startsWith(SparkCalendar.PREFIX);
  }

  /** Of whole rows. */
  public Meaning meaning() throws IOException {
    if (writer.startsWith("troupe ")) {
      return meaning(TextTimes.KEY, note -> TextTimes.of(JsonValue.parse(note)));
    }
    Meaning types =
        notes.containsKey(ArrowSchema.KEY)
            ? meaning(ArrowSchema.KEY, ArrowSchema::parse)
            : meaning(
                PandasTypes.KEY,
                note -> PandasTypes.of(JsonValue.parse(note), writer.startsWith("fastparquet")));
    if (writer.startsWith("DuckDB")) {
      return types.andThen(Meaning.ofScalars(ParquetMetadata::finite));
    }
    return types
        .andThen(meaning(SparkTypes.KEY, SparkTypes::parse))
        .andThen(Meaning.ofScalars(calendar()::rebased));
  }

  /** Other programs copy a note along, also to a file with other columns. */
  public List<Column> declared(List<Column> stored) throws IOException {
    return writer.startsWith("troupe ")
        ? parse(DeclaredColumns.KEY, note -> DeclaredColumns.of(note, stored)).orElse(stored)
        : stored;
  }

  public WrittenScales scales() throws IOException {
    return parse(WrittenScales.KEY, WrittenScales::parse).orElse(WrittenScales.NONE);
  }

  /** Takes the names of the stored columns. */
  public Optional<RangeIndex> rangeIndex(List<String> columns) throws IOException {
    return parse(PandasTypes.KEY, note -> RangeIndex.of(JsonValue.parse(note), columns))
        .flatMap(Function.identity());
  }

  private Meaning meaning(String key, Function<String, Meaning> parser) throws IOException {
    return parse(key, parser).orElse(Meaning.AS_STORED);
  }

  private <T> Optional<T> parse(String key, Function<String, T> parser) throws IOException {
    try {
      return Optional.ofNullable(notes.get(key)).map(parser);
    } catch (RuntimeException e) {
      throw new IOException("it is damaged: its metadata " + key + " makes no sense", e);
    }
  }

  /** Spark notes its version since 2.4.6. The library that it used until then tells the others. */
  private SparkCalendar calendar() {
    Map<String, String> all = new HashMap<>(notes);
    if (notes.containsKey(SparkTypes.KEY)
        && writer.matches("parquet-mr( version 1\\.(\\d|10)\\..*)?")) {
      all.putIfAbsent(SparkCalendar.VERSION, "2.");
    }
    return new SparkCalendar(all);
  }

  /** DuckDB stores infinity as the largest number, which in nanoseconds is a day of 2262. */
  private static StoredType finite(StoredType stored) {
    boolean timestamp = stored.is(Kind.DATE_TIME) || stored.is(Kind.INSTANT);
    if (!timestamp && !stored.is(Kind.DATE)) {
      return stored;
    }
    long infinity = timestamp ? Long.MAX_VALUE : Integer.MAX_VALUE;
    return new StoredType(
        stored.column(),
        number -> {
          if (Math.abs(number) == infinity) {
            throw new BadValue(
                "it has DuckDB's infinity, which is no date; store NULL or a far date for it");
          }
          return stored.ofNumber().apply(number);
        },
        stored.ofBytes());
  }
}
