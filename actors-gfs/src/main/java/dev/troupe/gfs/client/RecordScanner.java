package dev.troupe.gfs.client;

import dev.troupe.gfs.RecordFormat;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.util.ByteString;

/**
 * Finds the records in the bytes of one chunk, each once. Between them may be padding, and pieces
 * of records whose writer or primary was lost in the middle; these are skipped.
 */
final class RecordScanner {

  private final long fileId;

  /** The highest number of each writer: a record that comes again has one that is no higher. */
  private final Map<Long, Long> highest = new HashMap<>();

  private byte[] bytes = new byte[0];
  private int begin;
  private boolean ended;

  RecordScanner(long fileId) {
    this.fileId = fileId;
  }

  /** The records that are complete with these bytes, which follow on the earlier ones. */
  List<ByteString> add(byte[] more) {
    byte[] joined = Arrays.copyOfRange(bytes, begin, bytes.length + more.length);
    System.arraycopy(more, 0, joined, bytes.length - begin, more.length);
    bytes = joined;
    begin = 0;
    return scan();
  }

  /** The chunk has ended: what waited for more bytes is no record, but there may be some in it. */
  List<ByteString> end() {
    ended = true;
    return scan();
  }

  /** The highest number of a record of this writer; 0 if there was none. */
  long highest(long writer) {
    return highest.getOrDefault(writer, 0L);
  }

  private List<ByteString> scan() {
    List<ByteString> records = new ArrayList<>();
    ByteBuffer view = ByteBuffer.wrap(bytes);
    while (bytes.length - begin >= RecordFormat.HEADER) {
      int length = view.getInt(begin + 4);
      if (view.getInt(begin) != RecordFormat.MAGIC || length < 0 || length > RecordFormat.MAX) {
        begin++;
        continue;
      }
      boolean whole = bytes.length - begin - RecordFormat.HEADER >= length;
      if (!whole && !ended) {
        break;
      }
      if (!whole || !isIntact(view, length)) {
        begin++;
        continue;
      }
      if (isNew(view.getLong(begin + 8), view.getLong(begin + 16))) {
        records.add(ByteString.fromArray(bytes, begin + RecordFormat.HEADER, length));
      }
      begin += RecordFormat.HEADER + length;
    }
    return records;
  }

  private boolean isIntact(ByteBuffer view, int length) {
    return view.getInt(begin + RecordFormat.HEADER - 4)
        == RecordFormat.checksum(fileId, bytes, begin, length);
  }

  private boolean isNew(long writer, long number) {
    if (number <= highest(writer)) {
      return false;
    }
    highest.put(writer, number);
    return true;
  }
}
