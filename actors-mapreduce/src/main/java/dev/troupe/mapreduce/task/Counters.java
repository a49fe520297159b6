package dev.troupe.mapreduce.task;

import java.util.Set;
import org.apache.pekko.annotation.InternalApi;

/** Names of the counters that the engine itself keeps. */
@InternalApi
public final class Counters {

  public static final String MAP_INPUT_RECORDS = "map input records";

  /** With an input's number from 1, in a job that has a mapper for each: its part of those. */
  public static final String OF_INPUT = MAP_INPUT_RECORDS + " of input ";

  public static final String MAP_INPUT_BYTES = "map input bytes";
  public static final String MAP_OUTPUT_RECORDS = "map output records";
  public static final String MAP_OUTPUT_BYTES = "map output bytes";
  public static final String COMBINE_INPUT_RECORDS = "combine input records";
  public static final String COMBINE_OUTPUT_RECORDS = "combine output records";
  public static final String SPILLED_BYTES = "spilled bytes";
  public static final String REDUCE_INPUT_BYTES = "reduce input bytes";
  public static final String REDUCE_INPUT_KEYS = "reduce input keys";
  public static final String REDUCE_INPUT_RECORDS = "reduce input records";
  public static final String REDUCE_OUTPUT_RECORDS = "reduce output records";
  public static final String REDUCE_OUTPUT_BYTES = "reduce output bytes";

  /** Records, or keys in a reduce task, that were left out because user code fails on them. */
  public static final String SKIPPED_RECORDS = "skipped records";

  /**
   * Files and folders of the input that were left out because their names begin with _ or a dot.
   */
  public static final String HIDDEN_FILES = "hidden files skipped";

  /** Files that were not read because their folders fail a declared filter. */
  public static final String SKIPPED_FILES = "files skipped";

  /** Row groups of Parquet that were not read because no row in them passes a declared filter. */
  public static final String SKIPPED_ROW_GROUPS = "row groups skipped";

  /** Lines in which {@code input.malformed=replace} has replaced bytes. */
  public static final String REPLACED_LINES = "lines with replaced bytes";

  /** Rows of CSV that were left out because they are empty. */
  public static final String EMPTY_ROWS = "empty rows skipped";

  /** Lines of CSV and JSON Lines that were left out because they are blank. */
  public static final String BLANK_LINES = "blank lines skipped";

  /** Lines that {@code csv.skip-lines} has left out. */
  public static final String TITLE_LINES = "lines above the header skipped";

  /** Files of CSV that have a header and no row. */
  public static final String HEADER_ONLY_FILES = "files with only a header";

  /** Map tasks that ran on a node with their input (§3.4). */
  public static final String LOCAL_MAPS = "map tasks beside their data";

  private static final Set<String> ALL =
      Set.of(
          MAP_INPUT_RECORDS,
          MAP_INPUT_BYTES,
          MAP_OUTPUT_RECORDS,
          MAP_OUTPUT_BYTES,
          COMBINE_INPUT_RECORDS,
          COMBINE_OUTPUT_RECORDS,
          SPILLED_BYTES,
          REDUCE_INPUT_BYTES,
          REDUCE_INPUT_KEYS,
          REDUCE_INPUT_RECORDS,
          REDUCE_OUTPUT_RECORDS,
          REDUCE_OUTPUT_BYTES,
          SKIPPED_RECORDS,
          HIDDEN_FILES,
          SKIPPED_FILES,
          SKIPPED_ROW_GROUPS,
          REPLACED_LINES,
          EMPTY_ROWS,
          BLANK_LINES,
          TITLE_LINES,
          HEADER_ONLY_FILES,
          LOCAL_MAPS);

  private Counters() {}

  /** Whether the name is one of these, which no limit on a job's own counters touches. */
  public static boolean isOfEngine(String name) {
    return ALL.contains(name) || name.startsWith(OF_INPUT);
  }
}
