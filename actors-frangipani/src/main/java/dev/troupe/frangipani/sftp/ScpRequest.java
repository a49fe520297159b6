package dev.troupe.frangipani.sftp;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The command line by which {@code scp -O} starts its other end. */
record ScpRequest(String flags, String path) {
  private static final Pattern LINE = Pattern.compile("scp((?: +-[a-z]+){1,9})(?: +--)? +(.*)");
  private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"|\\\\(.)");

  /** Empty for any other command. */
  static Optional<ScpRequest> parse(String line) {
    return Optional.of(LINE.matcher(line))
        .filter(Matcher::matches)
        .map(parts -> new ScpRequest(parts.group(1), unquoted(parts.group(2))))
        .filter(request -> request.has('t') != request.has('f'));
  }

  /** The client expects a shell to read the path. */
  private static String unquoted(String path) {
    return QUOTED.matcher(path.replaceFirst("^~(/|$)", "./")).replaceAll("$1$2$3");
  }

  boolean has(char flag) {
    return flags.indexOf(flag) >= 0;
  }
}
