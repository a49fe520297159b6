package dev.troupe.mapreduce.task.files;

/** A sign that the files of a listing are not what its input stands for. */
public record Doubt(Kind kind, String path) {

  /** What the path is. */
  public enum Kind {
    /** A file or folder that another program is writing, or has given up. */
    UNFINISHED,
    /** A skipped file or folder that may have data, in an input that has nothing else. */
    ONLY_SKIPPED,
    /** A folder with several outputs of one run, each a table of its own. */
    OUTPUTS
  }
}
