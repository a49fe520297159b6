package dev.troupe.gfs.disk;

import java.io.IOException;
import java.util.List;

/** Files of which one change ends the process or fails, before or after it takes effect. */
final class InterruptedFiles implements ChunkFiles {

  /** The process is dead, so nothing may catch this and go on. */
  static final class Killed extends Error {
    private static final long serialVersionUID = 1;
  }

  private interface Change {
    void run() throws IOException;
  }

  private final ChunkFiles files;

  /** Counted down before and after each change; at 0 it strikes. */
  int pointsLeft = -1;

  boolean kills;
  boolean struck;

  /** The file to which each append fails. */
  String unwritable = "";

  InterruptedFiles(ChunkFiles files) {
    this.files = files;
  }

  private void change(Change change) throws IOException {
    point();
    change.run();
    point();
  }

  private void point() throws IOException {
    if (pointsLeft-- == 0) {
      struck = true;
      if (kills) {
        throw new Killed();
      }
      throw new IOException("as it was told");
    }
  }

  @Override
  public List<String> list() throws IOException {
    return files.list();
  }

  @Override
  public void create(String name) throws IOException {
    change(() -> files.create(name));
  }

  @Override
  public long length(String name) throws IOException {
    return files.length(name);
  }

  @Override
  public void append(String name, long at, byte[] bytes, int count) throws IOException {
    if (name.equals(unwritable)) {
      throw new IOException("Input/output error");
    }
    if (pointsLeft == 0) {
      files.append(name, at, bytes, count / 2);
    }
    change(() -> files.append(name, at, bytes, count));
  }

  @Override
  public byte[] read(String name, long offset, int count) throws IOException {
    return files.read(name, offset, count);
  }

  @Override
  public void truncate(String name, long length) throws IOException {
    change(() -> files.truncate(name, length));
  }

  @Override
  public void sync(String name) throws IOException {
    change(() -> files.sync(name));
  }

  @Override
  public void rename(String from, String to) throws IOException {
    change(() -> files.rename(from, to));
  }

  @Override
  public void delete(String name) throws IOException {
    change(() -> files.delete(name));
  }

  @Override
  public void syncFolder() throws IOException {
    change(files::syncFolder);
  }

  @Override
  public long free() throws IOException {
    return files.free();
  }

  @Override
  public void close() {}
}
