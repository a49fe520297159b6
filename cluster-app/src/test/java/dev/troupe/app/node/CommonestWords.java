package dev.troupe.app.node;

import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.Aggregate;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Ordering;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;

/** A pipeline of two stages over lines of one word each. */
public final class CommonestWords implements Pipeline {

  public record Word(String word, long times) {}

  @Override
  public Output define(Inputs in) {
    return in.lines()
        .groupBy(line -> line)
        .aggregate(Word.class, Aggregate.count())
        .top(2, Ordering.descending(Word::times))
        .write(OutputKind.CSV);
  }
}
