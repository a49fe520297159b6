package dev.troupe.mapreduce.commit;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what a run does to an output that exists. */
public enum WriteMode {
  FAIL,
  APPEND,
  /** Replaces those folders by a column for which the run has rows. */
  REPLACE_FOLDERS,
  REPLACE_ALL;

  public static final String PARAMETER = "output.mode";

  /** Follows the word of a mode whose run states its range. */
  public static final String RANGED = " within a range";

  /** Of any other value, which may be a parameter of the job's own, it is {@link #FAIL}. */
  public static WriteMode of(Map<String, String> parameters) {
    return named(parameters.get(PARAMETER)).orElse(FAIL);
  }

  public static Optional<WriteMode> named(String word) {
    return Stream.of(values())
        .filter(mode -> mode.word().equals(word) || (mode.word() + RANGED).equals(word))
        .findFirst();
  }

  /** Says that a word is no mode. */
  public static String unknown(String word) {
    return "the modes are fail, append, replace-folders and replace-all, not '" + word + "'";
  }

  /** As users write it. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Whether some of the table stays, so that the run's columns must fit. */
  public boolean keepsRows() {
    return this == APPEND || this == REPLACE_FOLDERS;
  }
}
