package dev.troupe.gfs;

import dev.troupe.gfs.disk.ChunkFiles;
import java.io.IOException;
import java.util.List;

/**
 * One of a node's disks: those of its simulated files whose names have a prefix. It can fail by
 * itself, and outlives the node's restarts.
 */
final class SimulatedDisk implements ChunkFiles {

  enum Health {
    GOOD,
    /** As a file system makes itself after an error. */
    READ_ONLY,
    DEAD
  }

  final String prefix;
  Health health = Health.GOOD;

  /** The files that its replicas may have. */
  long inodes = Long.MAX_VALUE;

  private final ChunkFiles node;

  /**
   * @param prefix one of {@link dev.troupe.gfs.disk.FoundReplica#DISKS}
   */
  SimulatedDisk(ChunkFiles node, String prefix) {
    this.node = node;
    this.prefix = prefix;
  }

  /** How the chunkserver calls it. */
  String name() {
    return prefix + "gfs";
  }

  /** Whether a file of the node is on it. */
  boolean has(String file) {
    return file.startsWith(prefix) && file.indexOf('/', prefix.length()) < 0;
  }

  private ChunkFiles reading() throws IOException {
    if (health == Health.DEAD) {
      throw new IOException(FailingFolder.EIO);
    }
    return node;
  }

  private ChunkFiles writing() throws IOException {
    if (health == Health.READ_ONLY) {
      throw new IOException("Read-only file system");
    }
    return reading();
  }

  @Override
  public List<String> list() throws IOException {
    return reading().list().stream()
        .filter(this::has)
        .map(file -> file.substring(prefix.length()))
        .toList();
  }

  @Override
  public void checkFolder() throws IOException {
    reading().checkFolder();
  }

  @Override
  public void create(String name) throws IOException {
    writing().create(prefix + name);
  }

  @Override
  public long length(String name) throws IOException {
    return reading().length(prefix + name);
  }

  @Override
  public void append(String name, long at, byte[] bytes, int count) throws IOException {
    writing().append(prefix + name, at, bytes, count);
  }

  @Override
  public byte[] read(String name, long offset, int count) throws IOException {
    return reading().read(prefix + name, offset, count);
  }

  @Override
  public void truncate(String name, long length) throws IOException {
    writing().truncate(prefix + name, length);
  }

  @Override
  public void sync(String name) throws IOException {
    writing().sync(prefix + name);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    writing().rename(prefix + from, prefix + to);
  }

  @Override
  public void delete(String name) throws IOException {
    writing().delete(prefix + name);
  }

  @Override
  public void syncFolder() throws IOException {
    writing().syncFolder();
  }

  @Override
  public long free() throws IOException {
    return reading().free();
  }

  @Override
  public long freeFiles() {
    if (inodes == Long.MAX_VALUE) {
      return inodes;
    }
    try {
      return inodes
          - list().stream()
              .filter(file -> file.endsWith(".chunk") || file.endsWith(".sums"))
              .count();
    } catch (IOException dead) {
      return 0;
    }
  }

  @Override
  public void close() {}
}
