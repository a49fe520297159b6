package dev.troupe.mapreduce.upkeep;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.task.table.AnyRow;
import dev.troupe.mapreduce.task.table.BadValue;
import java.util.Iterator;
import java.util.List;

/**
 * The first job of an upsert. It writes the sorted digests of the new rows' keys, by which {@link
 * RowMatch} finds the rows to replace, and refuses null and duplicate keys. Stored jobs name this
 * class and its reducer, so neither may be renamed.
 */
final class SortKeys implements Job, Mapper<Long, AnyRow, String, String> {
  private static final int SHOWN = 60;

  private RowKey key;

  @Override
  public void define(JobBuilder job) {
    job.name("sort keys")
        .input(InputKind.TABLE)
        .mapper(SortKeys.class)
        .reducer(Unique.class)
        .reducers(1);
  }

  @Override
  public void begin(Context<String, String> context) {
    key = new RowKey(context.parameters());
  }

  @Override
  public void map(Long position, AnyRow row, Context<String, String> context) {
    List<String> texts = key.of(row, context.file());
    if (texts.contains(null)) {
      throw new InvalidJobException(
          "a row of the input has no value in the key column "
              + key.names().get(texts.indexOf(null)));
    }
    context.emit(key.digest(texts), BadValue.shortened(String.join(", ", texts), SHOWN));
  }

  static final class Unique implements Reducer<String, String, String, Nothing> {
    @Override
    public void reduce(String digest, Iterable<String> rows, Context<String, Nothing> context) {
      Iterator<String> all = rows.iterator();
      String shown = all.next();
      if (all.hasNext()) {
        throw new InvalidJobException(
            "several rows of the input have the key (%s); keep one of them".formatted(shown));
      }
      context.emit(digest, Nothing.NOTHING);
    }
  }
}
