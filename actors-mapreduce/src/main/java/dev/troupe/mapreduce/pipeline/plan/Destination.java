package dev.troupe.mapreduce.pipeline.plan;

import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.operator.RowBlocks;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.Sink;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Site;
import java.io.Serializable;
import java.util.List;

/** The end of a stage's rows. */
public sealed interface Destination extends Serializable {

  /** The pipeline's result; throws the user's mistake if such rows cannot be written so. */
  static Result of(OutputKind kind, List<String> foldersBy, RowType rows, Site site) {
    if (!rows.checked(site, "the result's rows").arguments().isEmpty()) {
      throw site.mistake("the result's rows cannot be the generic " + rows + "; use a record");
    }
    if (kind != OutputKind.TEXT && kind != OutputKind.PAIRS) {
      rows.checkTable(site);
    }
    return new Result(kind, foldersBy, rows, site, null);
  }

  /** Takes the rows of one task. */
  Sink open(Task task);

  /** The user's line; null if it has none. */
  default Site site() {
    return null;
  }

  /** A line for {@code --explain}. */
  String describe();

  /**
   * A result of the pipeline.
   *
   * @param name of its folder within the output; null if it is the whole output
   */
  record Result(OutputKind kind, List<String> foldersBy, RowType rows, Site site, String name)
      implements Destination {

    /** The same as one of several. */
    public Result named(String folder) {
      return new Result(kind, foldersBy, rows, site, folder);
    }

    @Override
    public Sink open(Task task) {
      return task::write;
    }

    @Override
    public String describe() {
      return "write " + rows + " as " + kind + (name == null ? "" : " to " + name);
    }
  }

  /** The map side of a shuffle, which may be that of a later stage. */
  record ToShuffle(Shuffle shuffle, int table) implements Destination {
    @Override
    public Sink open(Task task) {
      return shuffle.sender(table, task);
    }

    @Override
    public Site site() {
      return shuffle.site();
    }

    @Override
    public String describe() {
      return "send to " + shuffle.describe();
    }
  }

  /** A file of rows, for later stages. */
  record ToRows(RowType rows) implements Destination {
    @Override
    public Sink open(Task task) {
      return new RowBlocks(rows, task);
    }

    @Override
    public String describe() {
      return "keep " + rows + " for later stages";
    }
  }
}
