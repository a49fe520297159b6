package dev.troupe.mapreduce.pipeline;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.plan.Node;
import dev.troupe.mapreduce.pipeline.plan.Planner;
import dev.troupe.mapreduce.pipeline.review.Review;
import dev.troupe.mapreduce.pipeline.review.ReviewedPlan;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.task.table.RecordColumns;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.pekko.annotation.InternalApi;

/** The files, folders or patterns that a pipeline was started with. It must read each of them. */
public final class Inputs {
  private final int count;
  private final Parameters parameters;
  private final Review review;

  private Inputs(int count, Parameters parameters, Review review) {
    this.review = review;
    this.count = count;
    this.parameters = parameters;
  }

  /** Plans the pipeline for so many inputs; throws an {@link InvalidJobException} for a mistake. */
  @InternalApi
  public static ReviewedPlan plan(Pipeline pipeline, int count, Parameters parameters) {
    String name = pipeline.getClass().getSimpleName();
    Review review = new Review(pipeline, parameters);
    Output output;
    try {
      output = pipeline.define(new Inputs(count, parameters, review));
    } catch (InvalidJobException e) {
      throw e;
    } catch (RuntimeException e) {
      throw Site.of(e, pipeline.getClass())
          .mistake(e instanceof IllegalArgumentException ? e.getMessage() : e.toString(), e);
    }
    if (output == null) {
      throw new InvalidJobException(name + ".define returns null, and not the result of write()");
    }
    review.returned(output);
    return review.of(
        chance ->
            Planner.plan(
                name.isEmpty() || pipeline.getClass().isSynthetic() ? "pipeline" : name,
                output.goals(),
                count,
                parameters.get("job.reducers", "").equals("1"),
                chance));
  }

  /**
   * The rows of one input, which may be Parquet, Avro, CSV or JSON.
   *
   * @param position among the inputs, counted from 0
   * @param row a record, whose components get the columns of their names
   */
  public <T extends Record> Table<T> read(int position, Class<T> row) {
    Site site = Site.ofCaller();
    RowType type = RowType.of(row);
    type.checkTable(site);
    if (!RecordColumns.isRow(row)) {
      throw site.mistake("read takes a record of your own, not " + row.getSimpleName());
    }
    return new Table<>(source(position, InputKind.TABLE, type, site), false, review);
  }

  /** The rows of all inputs. */
  public <T extends Record> Table<T> read(Class<T> row) {
    return all(position -> read(position, row));
  }

  /** The lines of one input of text. */
  public Table<String> lines(int position) {
    return new Table<>(
        source(position, InputKind.TEXT, RowType.of(String.class), Site.ofCaller()), false, review);
  }

  /** The lines of all inputs. */
  public Table<String> lines() {
    return all(this::lines);
  }

  /** The values that {@code -D name=value} has set. */
  public Parameters parameters() {
    return parameters;
  }

  private <T> Table<T> all(IntFunction<Table<T>> one) {
    review.unitedInputs();
    List<Node> parts =
        IntStream.range(0, Math.max(1, count)).mapToObj(one).map(Table::node).toList();
    return new Table<>(new Node.Union(parts, parts.get(0).type()), false, review);
  }

  private Node source(int position, InputKind kind, RowType type, Site site) {
    if (position < 0 || position >= count) {
      throw site.mistake(
          "the pipeline reads input %s, counted from 0, but is started with %s"
              .formatted(position, count == 1 ? "1 input" : count + " inputs"));
    }
    return new Node.Source(position, kind, type, site);
  }
}
