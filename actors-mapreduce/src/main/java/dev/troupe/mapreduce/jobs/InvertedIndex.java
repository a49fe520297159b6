package dev.troupe.mapreduce.jobs;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Reducer;
import java.util.Set;
import java.util.TreeSet;

/**
 * In which files each word is (§2.3): their number, a space, and their paths, sorted, with commas
 * between them.
 */
public final class InvertedIndex implements Job {

  @Override
  public void define(JobBuilder job) {
    job.name("inverted index")
        .mapper(Fields.areInput(job) ? PlacesOfFields.class : Places.class)
        .combiner(Distinct.class)
        .reducer(Postings.class);
  }

  /** Emits each word with the file that it is in. */
  public static final class Places implements Mapper<Long, String, String, String> {
    @Override
    public void map(Long offset, String line, Context<String, String> context) {
      Words.of(line, word -> context.emit(word, context.file()));
    }
  }

  /** The same for the values in CSV or JSON. */
  static final class PlacesOfFields<V> implements Mapper<Long, V, String, String> {
    @Override
    public void map(Long offset, V record, Context<String, String> context) {
      for (String text : Fields.of(record, context)) {
        Words.of(text, word -> context.emit(word, context.file()));
      }
    }
  }

  /** Leaves each file of a word once. */
  public static final class Distinct implements Reducer<String, String, String, String> {
    @Override
    public void reduce(String word, Iterable<String> files, Context<String, String> context) {
      sorted(files).forEach(file -> context.emit(word, file));
    }
  }

  /** Makes one line of the files of a word. */
  public static final class Postings implements Reducer<String, String, String, String> {
    @Override
    public void reduce(String word, Iterable<String> files, Context<String, String> context) {
      Set<String> sorted = sorted(files);
      context.emit(word, sorted.size() + " " + String.join(",", sorted));
    }
  }

  private static Set<String> sorted(Iterable<String> files) {
    Set<String> sorted = new TreeSet<>();
    files.forEach(sorted::add);
    return sorted;
  }
}
