package dev.troupe.bench.gfs;

import java.io.IOException;
import java.util.List;
import org.HdrHistogram.Histogram;

/** A file system for one turn. What is written is safe when a method returns. */
interface MeasuredFiles extends AutoCloseable {

  /** Copies of each file, all of which are written. */
  int COPIES = 3;

  /** Requests about small files under way at a time, or what shares a sync. */
  int TOGETHER = 64;

  /** A large file that one client reads here and there. */
  interface OpenFile extends AutoCloseable {

    /** Returns the checksum of what was read. */
    long read(long offset, int length) throws IOException;

    @Override
    default void close() throws IOException {}
  }

  /** Writes one large file. Clients are counted from 0; the first does all that names none. */
  void write(int client, String name, Content content) throws IOException, InterruptedException;

  /**
   * Reads it.
   *
   * @param copy which of them, where one can choose
   * @return the checksum of what was read
   */
  long read(int client, String name, int copy) throws IOException, InterruptedException;

  /** The number of a twin of this client, which reads the servers' files instead of sockets. */
  default int local(int client) {
    return client;
  }

  /** Opens it. */
  OpenFile open(int client, String name) throws IOException;

  /** Appends all records to one file, which is made, with so many under way at a time. */
  void append(String name, Records records, int most, Histogram latencies)
      throws IOException, InterruptedException;

  /** Reads them all. */
  void check(String name, Records.Check check) throws IOException, InterruptedException;

  /** Does something with each of many small files, and looks at what it is told of them. */
  void each(FileWork work, SmallFiles files, Histogram latencies)
      throws IOException, InterruptedException;

  /** Deletes a large file, or one of records. */
  void delete(String name) throws IOException, InterruptedException;

  /** The servers. */
  List<ProcessHandle> servers();

  @Override
  void close() throws IOException;
}
