package dev.troupe.mapreduce.example;

import dev.troupe.mapreduce.api.InputReader;
import dev.troupe.mapreduce.api.Parameters;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Reads binary records: a sensor's number in four bytes, and its reading in eight. */
public class Readings implements InputReader<Integer, Long> {
  private InputStream in;
  private ByteBuffer record;

  @Override
  public void open(InputStream in, String file, Parameters parameters) {
    this.in = in;
  }

  @Override
  public boolean next() throws IOException {
    record = ByteBuffer.wrap(in.readNBytes(12));
    return record.hasRemaining();
  }

  @Override
  public Integer key() {
    return record.getInt(0);
  }

  @Override
  public Long value() {
    return record.getLong(4);
  }
}
