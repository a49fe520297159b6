package dev.troupe.gfs.disk;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Files of which one change fails, half done, and some cannot be read. */
final class FailingFiles implements ChunkFiles {
  private final ChunkFiles files;

  /** The change that fails, counted down; none if below 0. */
  int failIn = -1;

  /** By file, how reads and appends fail until another file takes its place. */
  final Map<String, IOException> unreadable = new HashMap<>();

  FailingFiles(ChunkFiles files) {
    this.files = files;
  }

  private boolean fails() {
    return failIn >= 0 && failIn-- == 0;
  }

  private void mayFail() throws IOException {
    if (fails()) {
      throw new IOException("as it was told");
    }
  }

  private void touch(String name) throws IOException {
    if (unreadable.containsKey(name)) {
      throw unreadable.get(name);
    }
  }

  @Override
  public void checkFolder() throws IOException {
    files.checkFolder();
  }

  @Override
  public List<String> list() throws IOException {
    return files.list();
  }

  @Override
  public void create(String name) throws IOException {
    mayFail();
    files.create(name);
  }

  @Override
  public long length(String name) throws IOException {
    return files.length(name);
  }

  @Override
  public void append(String name, long at, byte[] bytes, int count) throws IOException {
    touch(name);
    if (fails()) {
      files.append(name, at, bytes, count / 2);
      throw new IOException("no space left, as it was told");
    }
    files.append(name, at, bytes, count);
  }

  @Override
  public byte[] read(String name, long offset, int count) throws IOException {
    touch(name);
    return files.read(name, offset, count);
  }

  @Override
  public void truncate(String name, long length) throws IOException {
    mayFail();
    files.truncate(name, length);
  }

  @Override
  public void sync(String name) throws IOException {
    mayFail();
    files.sync(name);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    mayFail();
    files.rename(from, to);
    unreadable.remove(to);
  }

  @Override
  public void delete(String name) throws IOException {
    mayFail();
    files.delete(name);
  }

  @Override
  public void syncFolder() throws IOException {
    mayFail();
    files.syncFolder();
  }

  @Override
  public long free() throws IOException {
    return files.free();
  }

  @Override
  public void close() {
    files.close();
  }
}
