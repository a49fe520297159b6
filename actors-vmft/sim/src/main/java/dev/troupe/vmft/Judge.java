package dev.troupe.vmft;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Demands that all answers could have come from one counter that never failed. */
final class Judge {
  private static final Pattern LINE =
      Pattern.compile("count=(\\d+) ticks=(\\d+) time=(\\d+) random=(\\d+) previous=(\\d+)");

  private record Line(long count, long ticks, long time, long random, long previous) {}

  private final VmWorld world;

  /** By the start after which they came, as a guest that was lost begins a new history. */
  private final Map<Long, NavigableMap<Long, Line>> histories = new HashMap<>();

  Judge(VmWorld world) {
    this.world = world;
  }

  /** The highest count that a client has seen since this start. */
  long highest(long boot) {
    NavigableMap<Long, Line> history = history(boot);
    return history.isEmpty() ? 0 : history.lastKey();
  }

  private NavigableMap<Long, Line> history(long boot) {
    return histories.computeIfAbsent(boot, any -> new TreeMap<>());
  }

  /** Gives the answer's count. */
  long onAnswer(long boot, String text) {
    Matcher words = LINE.matcher(text);
    if (!words.matches()) {
      world.require(false, "a client gets whole answers", text);
      return 0;
    }
    long[] numbers =
        IntStream.rangeClosed(1, 5)
            .mapToLong(group -> Long.parseLong(words.group(group)))
            .toArray();
    Line line = new Line(numbers[0], numbers[1], numbers[2], numbers[3], numbers[4]);
    NavigableMap<Long, Line> history = history(boot);
    world.require(history.put(line.count, line) == null, "no count is given twice", line);
    Optional.ofNullable(history.lowerEntry(line.count)).ifPresent(it -> fit(it.getValue(), line));
    Optional.ofNullable(history.higherEntry(line.count)).ifPresent(it -> fit(line, it.getValue()));
    return line.count;
  }

  private void fit(Line earlier, Line later) {
    if (earlier.time > later.time || earlier.ticks > later.ticks) {
      world.require(false, "guest time never runs back", earlier + ", " + later);
    }
    if (earlier.count + 1 == later.count && earlier.random != later.previous) {
      world.require(false, "all answers come from one history", earlier + ", " + later);
    }
  }
}
