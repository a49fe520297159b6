package dev.troupe.company.example;

import static dev.troupe.mapreduce.pipeline.Aggregate.count;

import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import java.util.List;

/** Each word with its count. */
public class CountWords implements Pipeline {
  record Word(String word, long count) {}

  @Override
  public Output define(Inputs in) {
    var words = in.lines().flatMap(String.class, line -> List.of(line.split("\\s+")));
    var groups = words.filter(word -> !word.isEmpty()).groupBy(word -> word);
    return groups.aggregate(Word.class, count()).write(OutputKind.CSV);
  }
}
