package dev.troupe.mapreduce.upkeep;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.SideFiles;
import dev.troupe.mapreduce.task.table.AnyRow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.annotation.InternalApi;

/**
 * Tells a task the rows that a deletion or an upsert takes out of a table. A missing value matches
 * nothing.
 */
@InternalApi
public final class RowMatch {
  /** The parameter of a deletion: for each column of the {@link RowKey} its texts, in JSON. */
  static final String VALUES = "job.table.values";

  /** The side file of an upsert: the sorted digests of its keys, one on each line. */
  static final String KEYS = "table-keys";

  /** So many lines fit into one mapped buffer. */
  static final long MOST_KEYS = 60_000_000;

  private static final int LINE = RowKey.DIGITS + 1;

  private final RowKey key;
  private final Predicate<List<String>> matches;

  private RowMatch(RowKey key, Predicate<List<String>> matches) {
    this.key = key;
    this.matches = matches;
  }

  /** Empty if the job takes out no rows. */
  public static Optional<RowMatch> of(Parameters parameters) {
    if (!parameters.asMap().containsKey(RowKey.COLUMNS)) {
      return Optional.empty();
    }
    RowKey key = new RowKey(parameters);
    if (parameters.asMap().containsKey(VALUES)) {
      List<Set<String>> values =
          JsonValue.parse(parameters.asMap().get(VALUES)).asList().stream()
              .map(
                  texts ->
                      texts.asList().stream().map(JsonValue::asString).collect(Collectors.toSet()))
              .toList();
      return Optional.of(
          new RowMatch(
              key,
              texts ->
                  IntStream.range(0, texts.size())
                      .allMatch(i -> values.get(i).contains(texts.get(i)))));
    }
    // Mapped, so that a task's heap does not grow with the keys.
    try (FileChannel file = FileChannel.open(SideFiles.find(parameters, KEYS))) {
      ByteBuffer digests = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size());
      return Optional.of(new RowMatch(key, texts -> contains(digests, key.digest(texts))));
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  private static boolean contains(ByteBuffer lines, String digest) {
    ByteBuffer wanted = ByteBuffer.wrap(digest.getBytes(UTF_8));
    int low = 0;
    int high = lines.limit() / LINE - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = lines.slice(middle * LINE, RowKey.DIGITS).compareTo(wanted);
      if (order == 0) {
        return true;
      } else if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return false;
  }

  /** Whether this row of the file goes. */
  public boolean test(AnyRow row, String file) {
    List<String> texts = key.ofStored(row, file);
    return !texts.contains(null) && matches.test(texts);
  }
}
