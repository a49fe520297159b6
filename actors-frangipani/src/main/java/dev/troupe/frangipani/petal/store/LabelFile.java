package dev.troupe.frangipani.petal.store;

import dev.troupe.journal.Disk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The file {@code label}. It is overwritten in place, so it needs no space of a full disk. */
public final class LabelFile implements AutoCloseable {
  static final String NAME = "label";

  private final Disk.DiskFile file;

  /** Makes a new file in place of one that does not have a label. */
  public LabelFile(Path folder) throws IOException {
    Path path = folder.resolve(NAME);
    if (read(folder).isPresent()) {
      file = Disk.real().open(path);
    } else {
      Disk.real().delete(path);
      file = Disk.real().create(path);
    }
  }

  /** Empty also if it cannot be read: the file of slots has another copy. */
  static Optional<Label> read(Path folder) {
    try (InputStream in = Files.newInputStream(folder.resolve(NAME))) {
      return Label.of(in.readNBytes(Label.BYTES));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  public void write(Label label) throws IOException {
    file.write(ByteBuffer.wrap(label.bytes()), 0);
  }

  public void sync() throws IOException {
    file.sync();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
