package dev.troupe.vmft;

import dev.troupe.testkit.sim.SimFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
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
  public void write(String name, Content content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    content.writeTo(bytes);
    files.write(name + ".new", bytes.toByteArray());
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
