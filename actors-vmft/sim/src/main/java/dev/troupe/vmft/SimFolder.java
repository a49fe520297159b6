package dev.troupe.vmft;

import dev.troupe.testkit.sim.SimFiles;
import dev.troupe.vmft.storage.Folder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;

/** A node's files on its simulated disk. */
record SimFolder(SimFiles files) implements Folder {
  @Override
  public List<String> list() {
    return files.list();
  }

  @Override
  public InputStream open(String name) throws IOException {
    return new ByteArrayInputStream(files.read(name));
  }

  @Override
  public byte[] tail(String name, int count) throws IOException {
    byte[] all = files.read(name);
    return Arrays.copyOfRange(all, Math.max(0, all.length - count), all.length);
  }

  @Override
  public Draft draft(String name) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    return new Draft(bytes, () -> commit(name, bytes.toByteArray()), () -> {});
  }

  private void commit(String name, byte[] bytes) throws IOException {
    files.write(name + ".new", bytes);
    files.sync(name + ".new");
    rename(name + ".new", name);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    if (files.exists(from) || !files.exists(to)) {
      files.rename(from, to);
    }
    files.syncFolder();
  }

  @Override
  public void delete(String name) throws IOException {
    files.delete(name);
  }
}
