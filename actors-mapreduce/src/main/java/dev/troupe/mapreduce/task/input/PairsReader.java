package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.PairPages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.zip.CRC32C;

/** Pairs that a job has written; those whose first byte is in a page of the split. */
final class PairsReader<K, V> implements RecordReader<K, V> {

  private final InputStream in;
  private final Codec<K> keys;
  private final Codec<V> values;
  private final BadInput bad;
  private final int maxRecord;
  private final long begin;
  private final long end;
  private final ByteSink pair = new ByteSink(Integer.MAX_VALUE - 8);
  private final ByteSource source = new ByteSource();

  /** Where in the file the current page begins, and what is left of its content. */
  private long pageOffset;

  private byte[] page = {};
  private int at;
  private int contentEnd;
  private int firstPair;
  private boolean begun;
  private K key;
  private V value;

  /** The stream begins where {@link PairsCut#from()} says. */
  PairsReader(
      InputStream in, Split split, Codec<K> keys, Codec<V> values, int maxRecord, BadInput bad) {
    this.in = in;
    this.keys = keys;
    this.values = values;
    this.maxRecord = maxRecord;
    this.bad = bad;
    begin = PairsCut.roundUp(split.start());
    end = PairsCut.end(split);
    pageOffset = begin;
  }

  @Override
  public boolean next() {
    if (!begun) {
      begun = true;
      if (!findFirstPair()) {
        return false;
      }
    }
    if (at == contentEnd && (pageOffset >= end || !readPage())) {
      return false;
    }
    // Now the next pair begins in the current page, which may be one that the last pair reached.
    if (pageOffset - PairPages.PAGE >= end) {
      return false;
    }
    readPair();
    return true;
  }

  /** What comes before the first pair that begins in the split belongs to the split before. */
  private boolean findFirstPair() {
    do {
      if (pageOffset >= end || !readPage()) {
        return false;
      }
    } while (firstPair == PairPages.NONE);
    at += firstPair;
    return true;
  }

  private void readPair() {
    pair.clear();
    collect(PairPages.PAIR_HEADER);
    ByteBuffer header = ByteBuffer.wrap(pair.array());
    int keyLength = header.getInt(0);
    int valueLength = header.getInt(4);
    if (keyLength < 0 || valueLength < 0 || Math.max(keyLength, valueLength) > maxRecord) {
      throw bad.failure(
          pageOffset - PairPages.PAGE,
          String.format(
              Locale.ROOT,
              "a key or value of more than %,d bytes; -D %s=N allows more",
              maxRecord,
              InputParameters.MAX_RECORD));
    }
    collect(keyLength);
    collect(valueLength);
    source.set(pair.array(), PairPages.PAIR_HEADER, keyLength);
    key = keys.read(source);
    source.set(pair.array(), PairPages.PAIR_HEADER + keyLength, valueLength);
    value = values.read(source);
  }

  /** Takes so many bytes of content, over as many pages as they are in. */
  private void collect(int length) {
    int left = length;
    while (left > 0) {
      if (at == contentEnd && !readPage()) {
        throw bad.failure(pageOffset, "a pair is cut off");
      }
      int count = Math.min(left, contentEnd - at);
      pair.put(page, at, count);
      at += count;
      left -= count;
    }
  }

  private boolean readPage() {
    try {
      page = in.readNBytes(PairPages.PAGE);
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
    if (page.length == 0) {
      return false;
    }
    check();
    ByteBuffer header = ByteBuffer.wrap(page);
    firstPair = header.getInt(PairPages.FIRST_AT);
    at = PairPages.HEADER + header.getInt(PairPages.TYPES_AT);
    contentEnd = at + header.getInt(PairPages.LENGTH_AT);
    pageOffset += PairPages.PAGE;
    return true;
  }

  private void check() {
    ByteBuffer header = ByteBuffer.wrap(page);
    if (page.length < PairPages.HEADER || header.getInt(0) != sum()) {
      throw bad.failure(pageOffset, "this is no file of pairs that a job has written, or damaged");
    }
    int length = header.getInt(PairPages.TYPES_AT);
    String types = new String(page, PairPages.HEADER, length, StandardCharsets.UTF_8);
    String wanted = PairPages.types(keys, values);
    if (!types.equals(wanted)) {
      throw bad.failure(
          pageOffset, "the pairs are (%s), and the mapper takes (%s)".formatted(types, wanted));
    }
  }

  private int sum() {
    CRC32C sum = new CRC32C();
    sum.update(page, PairPages.FIRST_AT, page.length - PairPages.FIRST_AT);
    return (int) sum.getValue();
  }

  @Override
  public K key() {
    return key;
  }

  @Override
  public V value() {
    return value;
  }

  @Override
  public long bytesRead() {
    return Math.min(pageOffset, end) - begin;
  }

  @Override
  public void close() {
    FaultException.close(in);
  }
}
