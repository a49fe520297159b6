package dev.troupe.tx.site;

import dev.troupe.tx.Page;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxSettings;
import dev.troupe.tx.protocol.Sizes;
import dev.troupe.tx.protocol.TxMessage.Answer;
import dev.troupe.tx.protocol.TxMessage.Granted;
import dev.troupe.tx.protocol.TxMessage.Refused;
import dev.troupe.tx.protocol.TxMessage.Ticket;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Cuts the rows of a table's range into pages. */
public final class RowPages {
  private RowPages() {}

  public static int checked(int limit) {
    if (limit < 1) {
      throw new IllegalArgumentException("a page has a limit of at least 1, not " + limit);
    }
    return limit;
  }

  /**
   * A table's answer, with a copy of the first rows.
   *
   * @param limit 0 asks for all rows, which are refused if they are too many for an answer
   */
  public static Answer granted(
      Ticket ticket, Map<String, byte[]> rows, int limit, TxSettings settings) {
    Map<String, byte[]> page = new LinkedHashMap<>();
    long bytes = 0;
    for (Map.Entry<String, byte[]> row : rows.entrySet()) {
      bytes += Sizes.of(row.getKey(), row.getValue());
      boolean isOver = bytes > settings.maxBytes();
      if (limit > 0 && !page.isEmpty() && (isOver || page.size() == limit)) {
        return new Granted(ticket, page, row.getKey());
      } else if (isOver) {
        return new Refused(
            Reason.TOO_LARGE,
            "the rows of one read are over the limit troupe.tx.max-bytes; scan them in pages, with a limit");
      }
      page.put(row.getKey(), row.getValue());
    }
    return new Granted(ticket, page, null);
  }

  /** The page that a client sees, with its own writes to the range; a value of null deletes. */
  public static Page<SortedMap<String, byte[]>> of(
      Granted granted, SortedMap<String, byte[]> own, int limit) {
    String next = granted.next();
    SortedMap<String, byte[]> rows = copy(granted.rows());
    (next == null ? own : own.headMap(next))
        .forEach(
            (key, value) -> rows.compute(key, (same, old) -> value == null ? null : value.clone()));
    while (limit > 0 && rows.size() > limit) {
      next = rows.lastKey();
      rows.remove(next);
    }
    return new Page<>(rows, Optional.ofNullable(next));
  }

  /** A participant of this process shows its own arrays. */
  static SortedMap<String, byte[]> copy(Map<String, byte[]> rows) {
    SortedMap<String, byte[]> copy = new TreeMap<>();
    rows.forEach((key, value) -> copy.put(key, value.clone()));
    return copy;
  }
}
