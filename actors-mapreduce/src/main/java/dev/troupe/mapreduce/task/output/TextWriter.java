package dev.troupe.mapreduce.task.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.Codec;
import java.util.regex.Pattern;

/**
 * Lines of a key, a tab and a value, or of the key alone if values are of the type {@code Nothing}.
 * A tab in a key or a line end would make other pairs of them, and is refused.
 */
final class TextWriter<K, V> implements PairWriter<K, V> {

  private static final String RAW = "output.raw-text";

  /** These jobs write whole lines and records as they have got them. */
  private static final Pattern COPYING =
      Pattern.compile("dev\\.troupe\\.mapreduce\\.(jobs\\.(Grep|Sort)|streaming\\.\\w+)\\$.*");

  private static final int BLOCK = 128 << 10;
  private static final int SHOWN = 80;

  private final OutputFile out;
  private final Codec<K> keys;
  private final Codec<V> values;
  private final ByteSink lines;
  private final boolean raw;

  TextWriter(OutputFile out, Codec<K> keys, Codec<V> values, int maxRecord, boolean raw) {
    this.raw = raw;
    this.out = out;
    this.keys = keys;
    this.values = values;
    lines = new ByteSink(BLOCK + 2 * maxRecord + 2);
  }

  /** Whether the job's tabs and line ends are written as they are. */
  static boolean isRaw(JobSpec job) {
    return new Parameters(job.parameters()).choice(RAW, "false", "true").equals("true")
        || COPYING.matcher(job.mapper()).matches();
  }

  @Override
  public void write(K key, V value) {
    int before = lines.length();
    try {
      keys.writeText(key, lines);
      int endOfKey = before;
      if (values.hasText()) {
        endOfKey = lines.length();
        lines.put('\t');
        values.writeText(value, lines);
      }
      if (!raw) {
        check(before, endOfKey);
      }
      lines.put('\n');
    } catch (RuntimeException e) {
      lines.cutTo(before);
      throw e;
    }
    if (lines.length() >= BLOCK) {
      flush();
    }
  }

  private void check(int from, int endOfKey) {
    byte[] bytes = lines.array();
    for (int i = from; i < lines.length(); i++) {
      byte one = bytes[i];
      if (one <= '\r' && (one == '\n' || one == '\r' || (one == '\t' && i < endOfKey))) {
        String line = new String(bytes, from, Math.min(SHOWN, lines.length() - from), UTF_8);
        throw new FaultException(
            Fault.of(
                Fault.Kind.BAD_JOB,
                "text output cannot hold %s, as in %s; -D output.kind=csv quotes it, and -D %s=true writes it as it is"
                    .formatted(
                        one == '\t' ? "a tab in a key" : "a line end", PlainText.json(line), RAW)));
      }
    }
  }

  private void flush() {
    out.write(lines.array(), lines.length());
    lines.clear();
  }

  @Override
  public long length() {
    return out.length() + lines.length();
  }

  @Override
  public void close() {
    try (out) {
      flush();
    }
  }
}
