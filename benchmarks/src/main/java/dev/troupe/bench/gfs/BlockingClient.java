package dev.troupe.bench.gfs;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** A peer's client. Its class is compiled and loaded at run time, with the peer's libraries. */
public interface BlockingClient extends Closeable {

  /** A file that can be read anywhere. */
  interface Positioned extends Closeable {
    /** Fills the start of the array. */
    void readFully(long offset, byte[] into, int length) throws IOException;
  }

  /** How many servers would take a replica now; fails while the master does not answer. */
  int servers() throws IOException;

  /** Makes a file and its folders. Flushing or closing the stream syncs all replicas. */
  OutputStream create(String path) throws IOException;

  /** The bytes of a file. */
  InputStream read(String path) throws IOException;

  /** Opens a file for reads at any offset. */
  Positioned open(String path) throws IOException;

  /** The length of a file. */
  long length(String path) throws IOException;

  /** How many entries a listing of the folder has. */
  int list(String folder) throws IOException;

  /** Gives a file another path. */
  void rename(String from, String to) throws IOException;

  /** Deletes a file. */
  void delete(String path) throws IOException;
}
