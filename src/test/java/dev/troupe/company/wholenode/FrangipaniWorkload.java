package dev.troupe.company.wholenode;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.SYNC;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/** Writes and syncs files at one workstation, and reads them at another. */
final class FrangipaniWorkload implements Filler {
  private final Nodes nodes;
  private FileSystem writer;

  FrangipaniWorkload(Nodes nodes) {
    this.nodes = nodes;
  }

  @Override
  public String name() {
    return "frangipani";
  }

  private FileSystem mount(int node) throws IOException {
    return FileSystems.newFileSystem(
        URI.create("frangipani://" + nodes.addresses("data").get(node) + "/"), Map.of());
  }

  private synchronized Path path(String name) throws IOException {
    if (writer == null) {
      writer = mount(0);
    }
    return writer.getPath(name);
  }

  @Override
  public void write(int number) throws IOException {
    Files.writeString(path("/text" + number), Workload.text(number), CREATE_NEW, SYNC);
  }

  @Override
  public void check(List<Integer> acknowledged) throws IOException {
    try (FileSystem reader = mount(1)) {
      for (int number : acknowledged) {
        assertThat(Files.readString(reader.getPath("/text" + number)))
            .as("Frangipani's file %s", number)
            .isEqualTo(Workload.text(number));
      }
    }
  }

  @Override
  public void fill(int piece) throws IOException {
    try (FileChannel file =
        FileChannel.open(path("/fill" + piece), CREATE_NEW, StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.wrap(Filler.noise(piece, 4 << 20)));
      file.force(true);
    }
  }

  @Override
  public String refusal() {
    return "No space left";
  }

  @Override
  public void free(int pieces) throws IOException {
    for (int piece = 0; piece < pieces; piece++) {
      Files.deleteIfExists(path("/fill" + piece));
    }
  }

  @Override
  public synchronized void disconnect() throws IOException {
    if (writer != null) {
      writer.close();
      writer = null;
    }
  }
}
