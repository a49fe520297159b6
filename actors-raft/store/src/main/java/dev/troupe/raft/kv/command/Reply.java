package dev.troupe.raft.kv.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.Scores;
import dev.troupe.raft.kv.value.StreamId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Builds a reply in RESP3, and refuses one that grows too large before it is made. */
final class Reply {
  private static final int WORK_PER_ELEMENT = 2;
  private static final int WORK_PER_SCORE = 6;
  private static final int WORK_PER_LONG_FRACTION = 60;
  private static final int BYTES_PER_WORK = 32;

  /** A buffer that doubled up to a reply of 100 MB would take three times that. */
  private static final int CHUNK_BYTES = 256 << 10;

  private final long space;
  private final Effort effort;
  private final boolean resp2;
  private byte[] bytes = new byte[64];
  private int size;
  private final List<ByteBuffer> full = new ArrayList<>(0);
  private int fullBytes;

  Reply(long space, Effort effort, boolean resp2) {
    this.space = space;
    this.effort = effort;
    this.resp2 = resp2;
  }

  Reply array(long count) throws CommandException {
    return head('*', count);
  }

  Reply map(long count) throws CommandException {
    return head('%', count);
  }

  Reply set(long count) throws CommandException {
    return head('~', count);
  }

  Reply integer(long number) throws CommandException {
    return head(':', number);
  }

  /** Null for none. */
  Reply bulk(byte[] value) throws CommandException {
    return raw(value == null ? Resp.NULL : Resp.bulk(value));
  }

  /** A bulk string with one byte for each character. */
  Reply word(String text) throws CommandException {
    return bulk(text.getBytes(ISO_8859_1));
  }

  Reply id(StreamId id) throws CommandException {
    return word(id.toString());
  }

  Reply nullArray() throws CommandException {
    return raw(Execution.nullArray(resp2));
  }

  Reply score(double score) throws CommandException {
    return raw(("," + text(score) + "\r\n").getBytes(ISO_8859_1));
  }

  String text(double score) throws CommandException {
    effort.charge(
        Scores.isQuick(score)
            ? WORK_PER_SCORE
            : WORK_PER_LONG_FRACTION + Math.abs(Math.getExponent(score)));
    return Scores.text(score);
  }

  /** The names of the elements, behind a head that the caller has added. */
  Reply names(List<Element> elements) throws CommandException {
    for (Element element : elements) {
      bulk(element.name());
    }
    return this;
  }

  Reply list(List<Element> elements) throws CommandException {
    return array(elements.size()).names(elements);
  }

  /** A name and its value, or its score. */
  Reply pair(Element element) throws CommandException {
    bulk(element.name());
    return element.value() == null ? score(element.score()) : bulk(element.value());
  }

  /** An array of pairs, which is flat in RESP2. */
  Reply pairs(List<Element> elements) throws CommandException {
    array(resp2 ? 2L * elements.size() : elements.size());
    for (Element element : elements) {
      if (!resp2) {
        array(2);
      }
      pair(element);
    }
    return this;
  }

  byte[] done() {
    ByteBuffer whole = ByteBuffer.allocate(fullBytes + size);
    full.forEach(whole::put);
    return whole.put(bytes, 0, size).array();
  }

  private Reply head(char type, long number) throws CommandException {
    return raw((type + Long.toString(number) + "\r\n").getBytes(ISO_8859_1));
  }

  void requireSpace(long more) throws CommandException {
    if (more + fullBytes + size > space) {
      throw CommandException.refusal(
          "TOOLARGE the reply would be larger than troupe.kv.max-reply-bytes; not executed");
    }
  }

  private Reply raw(byte[] more) throws CommandException {
    requireSpace(more.length);
    effort.charge((long) WORK_PER_ELEMENT + more.length / BYTES_PER_WORK);
    if (size + more.length > bytes.length && size >= CHUNK_BYTES / 2) {
      full.add(ByteBuffer.wrap(bytes, 0, size));
      fullBytes += size;
      size = 0;
      bytes = new byte[Math.max(CHUNK_BYTES, more.length)];
    } else if (size + more.length > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * size, size + more.length));
    }
    System.arraycopy(more, 0, bytes, size, more.length);
    size += more.length;
    return this;
  }
}
