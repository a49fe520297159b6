package dev.troupe.mapreduce.commit;

import dev.troupe.mapreduce.api.Steps;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of a table's parts, such as {@code part-m-00000-3fa9c1d2e0b7-14.parquet}. The tag tells
 * the run. The number behind it is the {@link Layout#width} of its columns, if they are known.
 */
public final class PartNames {
  static final int TAG_LENGTH = 12;

  private static final Pattern TAGGED =
      Pattern.compile("part-[mr]-\\d+-([0-9a-f]{12})(?:-(\\d{1,9}))?(?:\\.\\w+)*");

  private PartNames() {}

  public static String ofMap(int task) {
    return String.format(Locale.ROOT, "part-m-%05d", task);
  }

  public static String ofReduce(int task) {
    return String.format(Locale.ROOT, "part-r-%05d", task);
  }

  /** The path of the first reduce task's output, which is all of a step that has one. */
  public static String onlyPart(Steps.Step step) {
    return step.folder() + "/" + ofReduce(0);
  }

  private static Matcher matcher(String path) {
    return TAGGED.matcher(path.substring(path.lastIndexOf('/') + 1));
  }

  /** Empty for a file that no run with a write mode has named. */
  public static String tag(String path) {
    Matcher name = matcher(path);
    return name.matches() ? name.group(1) : "";
  }

  /** 0 if the name does not tell it. */
  public static int width(String path) {
    Matcher name = matcher(path);
    return name.matches() && name.group(2) != null ? Integer.parseInt(name.group(2)) : 0;
  }
}
