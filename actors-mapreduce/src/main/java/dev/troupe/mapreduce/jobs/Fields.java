package dev.troupe.mapreduce.jobs;

import static dev.troupe.mapreduce.task.check.AbsentField.FIELD;
import static dev.troupe.mapreduce.task.check.AbsentField.WITHOUT_FIELD;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.CsvRow;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.task.input.InputKinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What the built-in jobs look at in a row of CSV or a line of JSON: values, and never names. */
final class Fields {

  private Fields() {}

  /** Whether the job's records have fields. */
  static boolean areInput(JobBuilder job) {
    InputKind kind = InputKinds.named(job.parameters()).orElse(InputKind.TEXT);
    boolean fields =
        kind == InputKind.CSV || kind == InputKind.JSON_LINES || kind == InputKind.TABLE;
    if (!fields && job.parameters().asMap().containsKey(FIELD)) {
      throw new IllegalArgumentException(
          "%s needs -D %s=csv or json-lines".formatted(FIELD, InputKinds.KIND));
    }
    return fields;
  }

  /** The values of a {@link CsvRow} or {@link JsonValue}, as text. */
  static List<String> of(Object record, Context<?, ?> context) {
    String field = context.parameters().get(FIELD, "");
    if (record instanceof CsvRow row) {
      return field.isEmpty() ? row.fields() : List.of(column(row, field));
    }
    JsonValue value = field.isEmpty() ? (JsonValue) record : field((JsonValue) record, field);
    if (value.isNull() && !field.isEmpty()) {
      context.count(WITHOUT_FIELD, 1);
    }
    List<String> values = new ArrayList<>();
    collect(value, values);
    return values;
  }

  /** Without a header, columns are numbered from 1, as by cut and awk. */
  private static String column(CsvRow row, String field) {
    return row.names().isEmpty() && field.matches("[1-9][0-9]{0,5}")
        ? row.get(Integer.parseInt(field) - 1)
        : row.get(field);
  }

  /** Dots lead into nested objects, unless a field has that very name. */
  private static JsonValue field(JsonValue object, String name) {
    JsonValue whole = object.get(name);
    int dot = name.indexOf('.');
    return whole.isNull() && dot >= 0
        ? field(object.get(name.substring(0, dot)), name.substring(dot + 1))
        : whole;
  }

  private static void collect(JsonValue json, List<String> values) {
    if (json.plain() instanceof Map) {
      json.asMap().values().forEach(value -> collect(value, values));
    } else if (json.plain() instanceof List) {
      json.asList().forEach(element -> collect(element, values));
    } else if (!json.isNull()) {
      values.add(json.asString());
    }
  }
}
