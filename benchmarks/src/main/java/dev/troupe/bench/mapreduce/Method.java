package dev.troupe.bench.mapreduce;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * How works are measured.
 *
 * @param warmUp whether a job on a smaller input comes before each rested one
 * @param runs of how many jobs a median is taken
 * @param mostRuns after so many jobs beyond the first a series ends, level or not
 */
public record Method(Set<Figure> figures, boolean warmUp, int runs, int mostRuns) {

  /**
   * A job that takes less than this share of an earlier one's time shows a system still warming.
   */
  private static final double LEVEL = 0.95;

  /** The times that can be taken of a work. */
  public enum Figure {
    /** After a small job and a rest. */
    RESTED,
    /** On a system that has just started. */
    FIRST,
    /** When repeating the job no longer makes it faster. */
    STEADY;

    /** As on the command line. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  boolean has(Figure figure) {
    return figures.contains(figure);
  }

  /**
   * Whether a series is level: none of its last jobs is much faster than the earliest of them. They
   * are as many as the median takes but at least two, and the series' first job is not among them.
   */
  boolean isLevel(List<Double> seconds) {
    int from = seconds.size() - Math.max(2, runs);
    return from > 0
        && Collections.min(seconds.subList(from, seconds.size())) >= LEVEL * seconds.get(from);
  }

  /** Whether a series with these times needs another job. */
  boolean goesOn(List<Double> seconds) {
    return seconds.isEmpty()
        || (has(Figure.STEADY) && !isLevel(seconds) && seconds.size() <= mostRuns);
  }
}
