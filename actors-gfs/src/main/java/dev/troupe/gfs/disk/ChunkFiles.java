package dev.troupe.gfs.disk;

import dev.troupe.net.FileBytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * A folder of files, as a chunkserver needs it. Bytes are durable after {@link #sync}, names after
 * {@link #syncFolder}. All methods block; they may be called by several threads at once, but only
 * one at a time changes a file. A file that should be there and is not is a {@link
 * DamagedException}; other errors are thrown as they come, and the caller judges them.
 */
public interface ChunkFiles extends AutoCloseable {

  /** The names of all files, sorted. */
  List<String> list() throws IOException;

  /** Fails if the folder as a whole cannot be read. Called with each heartbeat. */
  default void checkFolder() throws IOException {
    list();
  }

  /** Makes an empty file; one of that name is emptied. */
  void create(String name) throws IOException;

  /** How many bytes the file has. */
  long length(String name) throws IOException;

  /**
   * Appends to a file.
   *
   * @param at where the file is expected to end
   * @throws DamagedException if it ends somewhere else: somebody else has changed it
   */
  void append(String name, long at, byte[] bytes, int count) throws IOException;

  /**
   * As {@link #append}, for bytes that are about to be synced. They may go to the disk at once,
   * without staying in the page cache.
   */
  @InternalApi
  default void appendDirectly(String name, long at, byte[] bytes, int count) throws IOException {
    append(name, at, bytes, count);
  }

  /**
   * Writes bytes within a file once more, so that the next sync covers them; another thread may
   * append meanwhile. Files for which a failed sync can simply be repeated need do nothing.
   */
  @InternalApi
  default void overwrite(String name, long at, byte[] bytes) throws IOException {}

  /** Reads so many bytes; fewer only where the file ends. */
  byte[] read(String name, long offset, int count) throws IOException;

  /**
   * Brings bytes into the page cache, and keeps their file open until they are closed.
   *
   * @return empty if that fails or does not pay; {@link #read} has them then, or says why not
   */
  @InternalApi
  default Optional<FileBytes> cache(String name, long offset, int count) {
    return Optional.empty();
  }

  /** Where other processes of this machine find the files; empty if they cannot. */
  @InternalApi
  default Optional<Path> path() {
    return Optional.empty();
  }

  /** Cuts off what lies beyond a length. */
  void truncate(String name, long length) throws IOException;

  /** Makes the bytes of the file durable. */
  void sync(String name) throws IOException;

  /** Gives the file another name, at once; an older file of that name is replaced. */
  void rename(String from, String to) throws IOException;

  /** Removes a file; no effect if it is not there. */
  void delete(String name) throws IOException;

  /** Makes all names durable: what was created, renamed, deleted. */
  void syncFolder() throws IOException;

  /** How many bytes the disk has left. */
  long free() throws IOException;

  /** How many more files it may have for replicas; the disk's own journal comes on top. */
  @InternalApi
  default long freeFiles() {
    return Long.MAX_VALUE;
  }

  /** Closes all files. */
  @Override
  void close();
}
