package dev.troupe.bench.profile;

import java.util.List;
import java.util.regex.Pattern;

/** What a sample of processor time was spent on. */
enum Part {
  USER("user's code"),
  KERNEL("kernel"),
  COPIES("copies, checksums"),
  SORTING("sorting"),
  COMPILER("JIT compiler"),
  COLLECTOR("collector"),
  REST("the rest");

  private static final Pattern OF_COMPILER = Pattern.compile("\\[(C[12] Compiler|Sweeper)");
  private static final Pattern OF_COLLECTOR = Pattern.compile("\\[(VM Thread|GC Thread|G1 )");
  private static final Pattern OF_USER = Pattern.compile("(Tokens|UserWordCount)[.$]");
  private static final Pattern COPYING =
      Pattern.compile("arraycopy|memset|memcpy|memmove|CRC32|Copy::");

  final String title;

  Part(String title) {
    this.title = title;
  }

  /**
   * The innermost frame of Troupe or of the user decides, so a library counts for its caller.
   *
   * @param stack the thread and then its frames, the outermost first, with semicolons between them
   */
  static Part of(String stack) {
    if (OF_COMPILER.matcher(stack).lookingAt()) {
      return COMPILER;
    } else if (OF_COLLECTOR.matcher(stack).lookingAt()) {
      return COLLECTOR;
    }
    List<String> frames = List.of(stack.split(";", -1));
    String innermost =
        frames.stream()
            .filter(frame -> frame.startsWith("dev/troupe/") || OF_USER.matcher(frame).lookingAt())
            .reduce("", (outer, inner) -> inner);
    if (OF_USER.matcher(innermost).lookingAt()) {
      return USER;
    } else if (stack.contains("_[k]")) {
      return KERNEL;
    } else if (COPYING.matcher(frames.get(frames.size() - 1)).find()) {
      return COPIES;
    }
    return innermost.contains("/task/sort/") ? SORTING : REST;
  }
}
