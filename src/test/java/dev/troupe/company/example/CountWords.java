package dev.troupe.company.example;

import dev.troupe.mapreduce.pipeline.*;
import java.util.List;

/** Each word with its count. */
public class CountWords extends Query {
  record Word(String word, long count) {}

  @Override
  public Output define(Inputs in) {
    var words = in.lines().flatMap(String.class, line -> List.of(line.split("\\s+")));
    var groups = words.filter(word -> !word.isEmpty()).groupBy(word -> word);
    return groups.aggregate(Word.class, count()).write(CSV);
  }
}
