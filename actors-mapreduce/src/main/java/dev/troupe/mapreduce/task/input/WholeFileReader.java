package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.FaultException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;

/** A file as its one record. */
final class WholeFileReader implements RecordReader<String, byte[]> {

  private final InputStream in;
  private final String path;
  private final int maxRecord;
  private final BadInput bad;
  private byte[] value;

  WholeFileReader(InputStream in, String path, int maxRecord, BadInput bad) {
    this.in = in;
    this.path = path;
    this.maxRecord = maxRecord;
    this.bad = bad;
  }

  @Override
  public boolean next() {
    if (value != null) {
      return false;
    }
    try {
      value = in.readNBytes(maxRecord + 1);
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
    if (value.length > maxRecord) {
      bad.found(
          maxRecord,
          String.format(
              Locale.ROOT,
              "the file has more than %,d bytes, and is to be one record; -D %s=N allows more",
              maxRecord,
              InputParameters.MAX_RECORD));
      return false;
    }
    return true;
  }

  @Override
  public String key() {
    return path;
  }

  @Override
  public byte[] value() {
    return value;
  }

  @Override
  public long bytesRead() {
    return value == null ? 0 : value.length;
  }

  @Override
  public void close() {
    FaultException.close(in);
  }
}
