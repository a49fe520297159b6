package dev.troupe.gfs.disk;

import dev.troupe.testkit.sim.SimFiles;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * The simulated files of a node, as a chunkserver sees them.
 *
 * @param size bytes that the disk has in all
 */
@InternalApi
public record SimulatedFolder(SimFiles files, long size) implements ChunkFiles {

  private interface Access<T> {
    T run() throws IOException;
  }

  private static <T> T existing(Access<T> access) throws IOException {
    try {
      return access.run();
    } catch (FileNotFoundException gone) {
      throw new DamagedException(gone.getMessage());
    }
  }

  @Override
  public List<String> list() {
    return files.list();
  }

  @Override
  public void create(String name) throws IOException {
    files.write(name, new byte[0]);
  }

  @Override
  public long length(String name) throws IOException {
    return existing(() -> files.length(name));
  }

  @Override
  public void append(String name, long at, byte[] bytes, int count) throws IOException {
    if (length(name) != at) {
      throw new DamagedException(name + " has another length than " + at);
    }
    files.append(name, Arrays.copyOf(bytes, count));
  }

  @Override
  public byte[] read(String name, long offset, int count) throws IOException {
    return existing(() -> files.read(name, (int) offset, count));
  }

  @Override
  public void truncate(String name, long length) throws IOException {
    existing(
        () -> {
          files.truncate(name, (int) length);
          return null;
        });
  }

  @Override
  public void sync(String name) throws IOException {
    existing(
        () -> {
          files.sync(name);
          return null;
        });
  }

  @Override
  public void rename(String from, String to) throws IOException {
    existing(
        () -> {
          files.rename(from, to);
          return null;
        });
  }

  @Override
  public void delete(String name) throws IOException {
    files.delete(name);
  }

  @Override
  public void syncFolder() throws IOException {
    files.syncFolder();
  }

  @Override
  public long free() throws IOException {
    return files.isFull() ? 0 : Math.max(0, size - files.usedBytes());
  }

  @Override
  public void close() {}
}
