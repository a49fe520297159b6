package dev.troupe.gfs;

import dev.troupe.gfs.disk.ChunkFiles;
import dev.troupe.gfs.disk.SimulatedFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A chunkserver's simulated folder with the errors that a real one gives: bad sectors, and times in
 * which no file can be reached. It outlives the node's restarts.
 */
final class FailingFolder implements ChunkFiles {
  static final String EIO = "Input/output error";
  static final String EMFILE = "Too many open files";

  private static final int SECTOR = 512;

  private final SimulatedFolder folder;

  /** By file, the offset of a byte that cannot be read until the place is written anew. */
  private final Map<String, Integer> bad = new TreeMap<>();

  private String outage;
  private long badReads;

  FailingFolder(SimulatedFolder folder) {
    this.folder = folder;
  }

  /** The byte is lost as well, so that those who judge the disk from outside see the damage. */
  void spoil(String name, int offset) {
    rot(name, offset);
    block(name, offset);
  }

  /** Changes a byte of a file, which can still be read. */
  void rot(String name, int offset) {
    try {
      folder.files().rot(name, offset);
    } catch (IOException gone) {
      throw new UncheckedIOException(gone);
    }
  }

  /** Reads of a byte fail, though the disk still has it. */
  void block(String name, int offset) {
    bad.put(name, offset);
  }

  void unblock(String name) {
    bad.remove(name);
  }

  boolean hasBadSector(String name) {
    return bad.containsKey(name);
  }

  /** Everything fails with this text; null ends that. */
  void outage(String error) {
    outage = error;
  }

  /** How many reads have met a bad sector. */
  long badReads() {
    return badReads;
  }

  private ChunkFiles reached() throws IOException {
    if (outage != null) {
      throw new IOException(outage);
    }
    return folder;
  }

  private void touch(String name, long from, long to) throws IOException {
    Integer offset = bad.get(name);
    if (offset != null && from <= offset && offset < to && folder.files().exists(name)) {
      badReads++;
      throw new IOException(EIO);
    }
  }

  @Override
  public List<String> list() throws IOException {
    return reached().list();
  }

  @Override
  public void create(String name) throws IOException {
    reached().create(name);
    bad.remove(name);
  }

  @Override
  public long length(String name) throws IOException {
    return reached().length(name);
  }

  @Override
  public void append(String name, long at, byte[] bytes, int count) throws IOException {
    reached();
    touch(name, at - at % SECTOR, at); // The rest of the sector is read first.
    folder.append(name, at, bytes, count);
  }

  @Override
  public byte[] read(String name, long offset, int count) throws IOException {
    reached();
    touch(name, offset - offset % SECTOR, offset + count);
    return folder.read(name, offset, count);
  }

  @Override
  public void truncate(String name, long length) throws IOException {
    reached().truncate(name, length);
    bad.computeIfPresent(name, (same, offset) -> offset < length ? offset : null);
  }

  @Override
  public void sync(String name) throws IOException {
    reached().sync(name);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    reached().rename(from, to);
    bad.compute(to, (same, old) -> bad.get(from));
    bad.remove(from);
  }

  @Override
  public void delete(String name) throws IOException {
    reached().delete(name);
    bad.remove(name);
  }

  @Override
  public void syncFolder() throws IOException {
    reached().syncFolder();
  }

  @Override
  public long free() throws IOException {
    return folder.free();
  }

  @Override
  public void close() {}
}
