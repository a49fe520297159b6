package dev.troupe.vmft.storage;

import dev.troupe.journal.Disk;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A node's files: on its disk, or a simulation's. All calls may block. */
public interface Folder {
  interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  interface Action {
    void run() throws IOException;
  }

  /** A file that appears whole and durably at its commit. A close before that discards it. */
  record Draft(OutputStream out, Action onCommit, Action onClose) implements Closeable {
    public void commit() throws IOException {
      out.flush();
      onCommit.run();
    }

    @Override
    public void close() throws IOException {
      onClose.run();
    }
  }

  List<String> list() throws IOException;

  InputStream open(String name) throws IOException;

  /** A file's last bytes, or all if it has fewer. */
  byte[] tail(String name, int count) throws IOException;

  Draft draft(String name) throws IOException;

  /** The file appears whole and durably, or not at all. */
  default void write(String name, Content content) throws IOException {
    try (Draft draft = draft(name)) {
      content.writeTo(draft.out());
      draft.commit();
    }
  }

  /** Also succeeds if an earlier call has done it. Durable on return. */
  void rename(String from, String to) throws IOException;

  void delete(String name) throws IOException;

  /** A folder on the disk, which is made if need be. */
  record Real(Path path) implements Folder {
    private static final String UNFINISHED = ".new";
    private static final Pattern LEFTOVER =
        Pattern.compile("([0-9a-f]{64}\\.wasm|\\d+(-\\d+){3}\\.(suspended|resumed))\\.new");

    public static Real open(Path path) throws IOException {
      Disk.real().createFolders(path);
      Real folder = new Real(path);
      for (String name : folder.list()) {
        if (LEFTOVER.matcher(name).matches()) {
          folder.delete(name);
        }
      }
      return folder;
    }

    @Override
    public List<String> list() throws IOException {
      return Disk.real().list(path).stream().map(file -> file.getFileName().toString()).toList();
    }

    @Override
    public InputStream open(String name) throws IOException {
      return Files.newInputStream(path.resolve(name));
    }

    @Override
    public byte[] tail(String name, int count) throws IOException {
      try (InputStream in = open(name)) {
        in.skipNBytes(Files.size(path.resolve(name)) - count);
        return in.readNBytes(count);
      }
    }

    @Override
    public Draft draft(String name) throws IOException {
      Path unfinished = path.resolve(name + UNFINISHED);
      FileOutputStream file = new FileOutputStream(unfinished.toFile());
      return new Draft(
          new BufferedOutputStream(file, 256 << 10),
          () -> {
            file.getFD().sync();
            file.close();
            rename(name + UNFINISHED, name);
          },
          () -> {
            file.close();
            Files.deleteIfExists(unfinished);
          });
    }

    @Override
    public void rename(String from, String to) throws IOException {
      if (Files.exists(path.resolve(from)) || !Files.exists(path.resolve(to))) {
        Disk.real().rename(path.resolve(from), path.resolve(to));
      }
      Disk.real().syncFolder(path);
    }

    @Override
    public void delete(String name) throws IOException {
      Disk.real().delete(path.resolve(name));
    }
  }
}
