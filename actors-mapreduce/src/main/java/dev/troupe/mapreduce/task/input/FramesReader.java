package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.Split;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/**
 * Records of a GFS file, as a worker brings them to the local disk: each with its length before it,
 * in four bytes, the highest first.
 */
final class FramesReader implements RecordReader<Long, byte[]> {

  private final DataInputStream in;
  private final long start;
  private final int maxRecord;
  private final BadInput bad;
  private long number = -1;
  private long bytes;
  private byte[] value = {};

  FramesReader(InputStream in, Split split, int maxRecord, BadInput bad) {
    this.start = split.start();
    this.maxRecord = maxRecord;
    this.in = new DataInputStream(in);
    this.bad = bad;
  }

  @Override
  public boolean next() {
    while (read()) {
      if (value.length <= maxRecord) {
        return true;
      }
      bad.found(
          start,
          "record %s of this chunk has more than %s bytes; -D record.max-bytes=N allows more"
              .formatted(number, maxRecord));
    }
    return false;
  }

  /** GFS bounds the size of a record, so each one fits into memory. */
  private boolean read() {
    try {
      int first = in.read();
      if (first < 0) {
        return false;
      }
      int length = (first << 24) | (in.readUnsignedByte() << 16) | in.readUnsignedShort();
      value = length < 0 ? new byte[0] : in.readNBytes(length);
      if (value.length != length) {
        throw new EOFException();
      }
      bytes += 4 + length;
      number++;
      return true;
    } catch (EOFException e) {
      throw bad.failure(bytes, "a record is cut off");
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  @Override
  public Long key() {
    return number;
  }

  @Override
  public byte[] value() {
    return value;
  }

  @Override
  public long bytesRead() {
    return bytes;
  }

  @Override
  public void close() {
    FaultException.close(in);
  }
}
