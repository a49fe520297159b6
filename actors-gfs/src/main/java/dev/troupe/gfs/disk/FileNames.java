package dev.troupe.gfs.disk;

import java.util.HexFormat;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The names of the files in a chunkserver's folder. */
final class FileNames {
  static final String DATA = ".chunk";
  static final String LOG = ".sums";

  /** An empty file, which says that the replica of its name may have lost its end. */
  static final String TORN = ".torn";

  static final String SEGMENT = ".journal";

  /** Before the names of files that are written anew. */
  static final String NEW = "new-";

  /** Before those of a copy that is no replica yet. */
  static final String COPY = "copy-";

  private static final int DIGITS = 16;
  private static final Pattern NUMBERED = Pattern.compile("[0-9a-f]{16}\\.[a-z]+");

  private static final Pattern UNFINISHED =
      Pattern.compile("new-(probe|scrub)|(new-|copy-|new-copy-)[0-9a-f]{16}\\.(chunk|sums)");

  private FileNames() {}

  /** By the whole name, since the folder may have other people's files. */
  static boolean isUnfinished(String file) {
    return UNFINISHED.matcher(file).matches();
  }

  static String of(long number) {
    return HexFormat.of().toHexDigits(number);
  }

  static String data(long handle) {
    return of(handle) + DATA;
  }

  static String log(long handle) {
    return of(handle) + LOG;
  }

  /** The numbers of those files that have one of these endings. */
  static NavigableSet<Long> numbers(List<String> files, String... endings) {
    List<String> wanted = List.of(endings);
    NavigableSet<Long> numbers = new TreeSet<>();
    for (String file : files) {
      if (file.length() > DIGITS
          && wanted.contains(file.substring(DIGITS))
          && NUMBERED.matcher(file).matches()) {
        numbers.add(HexFormat.fromHexDigitsToLong(file, 0, DIGITS));
      }
    }
    return numbers;
  }
}
