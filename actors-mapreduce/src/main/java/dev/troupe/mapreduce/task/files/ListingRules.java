package dev.troupe.mapreduce.task.files;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.files.FileTree.Entry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses an input whose files would give too few rows, or too many. */
public final class ListingRules {

  /** The empty folder that marks several outputs of one run. */
  public static final String OUTPUTS_MARK = ".troupe-outputs";

  /** Ends the name of a file that {@code hadoop fs -put} has not finished. */
  static final String COPYING = "._COPYING_";

  private static final String IGNORE_SKIPPED = "input.ignore-skipped";
  private static final String REPEAT_FILES = "input.repeat-files";

  /** What writers and desktops leave beside the data, even if there is none. */
  private static final Pattern NO_DATA =
      Pattern.compile(
          "_SUCCESS|.*\\.crc|_(common_)?metadata|_(started|committed)_.*|\\.(troupe-.*|DS_Store|git.*)");

  private ListingRules() {}

  /** The doubts that the whole content of some folders raises. */
  static List<Doubt> doubts(List<Entry> entries) {
    List<Doubt> doubts = new ArrayList<>();
    for (Entry entry : entries) {
      String name = entry.name();
      String folder = entry.path().substring(0, entry.path().length() - name.length());
      // While Spark appends to a finished output, that output stays whole.
      if (entry.isFolder()
          ? name.equals("_temporary") && !namesIn(folder, entries).contains("_SUCCESS")
          : name.endsWith(COPYING)) {
        doubts.add(new Doubt(Doubt.Kind.UNFINISHED, entry.path()));
      } else if (name.equals(OUTPUTS_MARK)
          && namesIn(folder, entries).stream()
                  .filter(it -> it.matches("(?!part-)[^._][^=]*"))
                  .count()
              > 1) {
        doubts.add(new Doubt(Doubt.Kind.OUTPUTS, folder));
      }
    }
    return doubts;
  }

  private static Set<String> namesIn(String folder, List<Entry> entries) {
    return entries.stream()
        .filter(entry -> entry.path().equals(folder + entry.name()))
        .map(Entry::name)
        .collect(Collectors.toSet());
  }

  /** Whether a skipped file or folder may be what the input was meant to read. */
  static boolean mayHaveData(Entry skipped) {
    return (skipped.isFolder() || skipped.length() > 0)
        && !NO_DATA.matcher(skipped.name()).matches();
  }

  /** Throws an {@link InvalidJobException} if the listing may lack files, or is not one input. */
  public static void checkComplete(InputListing listing, Map<String, String> parameters) {
    checkOneTable(listing);
    if (!isSet(IGNORE_SKIPPED, parameters) && !listing.doubts().isEmpty()) {
      Doubt doubt = listing.doubts().get(0);
      String cause =
          doubt.kind() == Doubt.Kind.UNFINISHED
              ? "%s is still being written, or its writer has failed; wait for it or delete it"
              : "the input has nothing but names that jobs skip, such as %s; rename that, or name it as the input";
      throw new InvalidJobException(
          "%s. -D %s=true reads the input without it"
              .formatted(cause.formatted(doubt.path()), IGNORE_SKIPPED));
    }
  }

  /** Throws an {@link InvalidJobException} if the listing takes several outputs for one. */
  public static void checkOneTable(InputListing listing) {
    for (Doubt doubt : listing.doubts()) {
      if (doubt.kind() == Doubt.Kind.OUTPUTS) {
        throw new InvalidJobException(
            "%s has several outputs of a pipeline, and is no table; name one of its folders, or read all as '%s*'"
                .formatted(doubt.path().isEmpty() ? "./" : doubt.path(), doubt.path()));
      }
    }
  }

  /**
   * Throws an {@link InvalidJobException} if the inputs, read as one, have a file twice. Two
   * versions of a table share files and each has their rows, so a version is not looked at.
   *
   * @param files gives the files of an input
   */
  public static void checkOnce(
      List<String> inputs, Map<String, String> parameters, Function<String, List<String>> files) {
    checkOnce(
        inputs.stream()
            .filter(input -> !input.contains("@v"))
            .flatMap(input -> files.apply(input).stream()),
        parameters);
  }

  /** Likewise for these paths. */
  public static void checkOnce(Stream<String> files, Map<String, String> parameters) {
    Set<String> seen = new HashSet<>();
    for (String file : isSet(REPEAT_FILES, parameters) ? List.<String>of() : files.toList()) {
      if (!seen.add(file)) {
        throw new InvalidJobException(
            "the input has %s twice, so its rows would count twice; -D %s=true allows that"
                .formatted(file, REPEAT_FILES));
      }
    }
  }

  private static boolean isSet(String name, Map<String, String> parameters) {
    try {
      return new Parameters(parameters).choice(name, "false", "true").equals("true");
    } catch (IllegalArgumentException e) {
      throw new InvalidJobException(e.getMessage(), e);
    }
  }
}
