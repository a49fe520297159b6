package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.SideFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.annotation.InternalApi;

/**
 * Writes a table in another format. A first job finds the columns of all files, so that every file
 * of the result has the same ones.
 */
@InternalApi
public final class Convert implements Chain {
  private static final String COLUMNS = "table-columns";

  @Override
  public Steps.Step run(Steps steps) throws InterruptedException {
    if (TableParameters.output(steps.parameters()).isEmpty()) {
      throw new IllegalArgumentException("a table becomes parquet, csv or json-lines");
    }
    Steps.Step columns =
        steps.run(
            new FindColumns(),
            steps.inputs(),
            Map.of(
                TableParameters.OUTPUT,
                "text",
                TableParameters.FOLDERS,
                "",
                "output.compression",
                "none",
                "job.reducers",
                "1"));
    return steps.run(
        new Copy(),
        steps.inputs(),
        Map.of(SideFiles.PREFIX + COLUMNS, columns.folder() + "/" + LocalRunner.partName(0)));
  }

  /** The columns that the first job has found. */
  static List<Column> columns(Parameters parameters) {
    try {
      return Column.parse(JsonValue.parse(Files.readString(SideFiles.find(parameters, COLUMNS))))
          .children();
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  /** Emits each file's columns. */
  static final class FindColumns implements Job, Mapper<Long, AnyRow, Nothing, String> {
    private Column found = TypeInference.NO_COLUMNS;

    @Override
    public void define(JobBuilder job) {
      job.name("columns")
          .input(InputKind.TABLE)
          .mapper(FindColumns.class)
          .reducer(MergeColumns.class);
    }

    @Override
    public void map(Long position, AnyRow row, Context<Nothing, String> context) {
      found = TypeInference.merge(found, row.type());
    }

    @Override
    public void end(Context<Nothing, String> context) {
      context.emit(Nothing.NOTHING, PlainText.json(found.toPlain()));
    }
  }

  /** Writes the columns of all files as one line. */
  static final class MergeColumns implements Reducer<Nothing, String, String, Nothing> {
    private Column found = TypeInference.NO_COLUMNS;

    @Override
    public void reduce(Nothing key, Iterable<String> files, Context<String, Nothing> context) {
      files.forEach(
          json -> found = TypeInference.merge(found, Column.parse(JsonValue.parse(json))));
    }

    @Override
    public void end(Context<String, Nothing> context) {
      if (found.children().isEmpty()) {
        throw new InvalidJobException("the input has no rows, so its columns have no types");
      }
      context.emit(PlainText.json(TypeInference.settled(found).toPlain()), Nothing.NOTHING);
    }
  }

  /** Emits each row's plain values, in the order and the types of the columns that were found. */
  static final class Copy implements Job, Mapper<Long, AnyRow, Object[], Nothing> {
    private final Map<String, Integer> places = new HashMap<>();
    private List<Column> columns;

    @Override
    public void define(JobBuilder job) {
      job.name("convert").input(InputKind.TABLE).mapper(Copy.class).mapOnly();
    }

    @Override
    public void begin(Context<Object[], Nothing> context) {
      columns = columns(context.parameters());
      columns.forEach(column -> places.put(column.name(), places.size()));
    }

    @Override
    public void map(Long position, AnyRow row, Context<Object[], Nothing> context) {
      Object[] values = new Object[columns.size()];
      for (int i = 0; i < row.values().length; i++) {
        Integer place = places.get(row.columns().get(i).name());
        if (place == null) {
          throw new InvalidJobException(context.file() + " has changed while it was converted");
        }
        values[place] =
            new Conversion(row.sources().get(i), false).field(row.values()[i], columns.get(place));
      }
      context.emit(values, Nothing.NOTHING);
    }
  }
}
