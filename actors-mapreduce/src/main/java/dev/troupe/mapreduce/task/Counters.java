package dev.troupe.mapreduce.task;

/** Names of the counters that the engine itself keeps. */
public final class Counters {

  public static final String MAP_INPUT_RECORDS = "map input records";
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

  private Counters() {}
}
