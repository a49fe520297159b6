package dev.troupe.bench.gfs;

import dev.troupe.bench.drive.Folders;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.HdrHistogram.Histogram;

/**
 * The floor: one thread that writes plain files on this machine's disk. Large files it writes
 * thrice, all else once; what is durable elsewhere it syncs.
 */
class PlainFiles implements MeasuredFiles {

  private static final int NANOS_IN_MICRO = 1_000;

  private final Path folder;

  PlainFiles(Path folder) throws IOException {
    this.folder = folder;
    Folders.empty(folder);
  }

  private Path path(String name) {
    return folder.resolve(name.substring(1));
  }

  private Path path(String name, int copy) {
    return path(name + "-" + copy);
  }

  @Override
  public void write(int client, String name, Content content) throws IOException {
    List<FileChannel> copies = new ArrayList<>();
    try {
      for (int copy = 0; copy < COPIES; copy++) {
        copies.add(create(path(name, copy)));
      }
      for (int i = 0; i < content.parts(Content.BLOCK); i++) {
        for (FileChannel copy : copies) {
          write(copy, content.part(i, Content.BLOCK).buffer());
        }
      }
      for (FileChannel copy : copies) {
        copy.force(true);
      }
    } finally {
      for (FileChannel copy : copies) {
        copy.close();
      }
    }
    sync(folder);
  }

  private static FileChannel create(Path file) throws IOException {
    return FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
  }

  private static void write(FileChannel file, ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      file.write(bytes);
    }
  }

  /** So that names are there after a loss of power. */
  private static void sync(Path folder) throws IOException {
    try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
      names.force(true);
    }
  }

  @Override
  public long read(int client, String name, int copy) throws IOException {
    CRC32C sum = new CRC32C();
    ByteBuffer buffer = ByteBuffer.allocateDirect(Content.BLOCK);
    try (FileChannel file = FileChannel.open(path(name, copy), StandardOpenOption.READ)) {
      while (file.read(buffer) >= 0) {
        sum.update(buffer.flip());
        buffer.clear();
      }
    }
    return sum.getValue();
  }

  @Override
  public OpenFile open(int client, String name) throws IOException {
    FileChannel file = FileChannel.open(path(name, 0), StandardOpenOption.READ);
    ByteBuffer buffer = ByteBuffer.allocate(Content.BLOCK);
    return new OpenFile() {
      @Override
      public long read(long offset, int length) throws IOException {
        buffer.clear().limit(length);
        while (buffer.hasRemaining() && file.read(buffer, offset + buffer.position()) >= 0) {}
        CRC32C sum = new CRC32C();
        sum.update(buffer.flip());
        return sum.getValue();
      }

      @Override
      public void close() throws IOException {
        file.close();
      }
    };
  }

  @Override
  public void append(String name, Records records, int most, Histogram latencies)
      throws IOException {
    try (FileChannel log = create(path(name))) {
      for (int first = 0; first < records.count(); first += most) {
        long begin = System.nanoTime();
        int next = Math.min(records.count(), first + most);
        ByteBuffer[] group = new ByteBuffer[next - first];
        for (int i = first; i < next; i++) {
          group[i - first] = ByteBuffer.wrap(Records.record(i));
        }
        while (group[group.length - 1].hasRemaining()) {
          log.write(group);
        }
        log.force(false);
        took(begin, group.length, latencies);
      }
    }
  }

  /** All of a group are done when its sync is. */
  private static void took(long begin, int requests, Histogram latencies) {
    latencies.recordValueWithCount((System.nanoTime() - begin) / NANOS_IN_MICRO, requests);
  }

  @Override
  public void check(String name, Records.Check check) throws IOException {
    try (InputStream log = new BufferedInputStream(Files.newInputStream(path(name)))) {
      check.acceptAll(log);
    }
  }

  @Override
  public void each(FileWork work, SmallFiles files, Histogram latencies) throws IOException {
    for (int first = 0; first < files.count(); first += TOGETHER) {
      long begin = System.nanoTime();
      int next = Math.min(files.count(), first + TOGETHER);
      for (int i = first; i < next; i++) {
        one(work, files, i);
      }
      if (!work.onlyReads()) {
        sync(path(files.folder(first))); // they are all in one
      }
      took(begin, next - first, latencies);
    }
  }

  private void one(FileWork work, SmallFiles files, int number) throws IOException {
    switch (work) {
      case CREATE -> create(files, number);
      case FETCH -> Answers.content(Files.readAllBytes(path(files.name(number))), number);
      case STAT -> Answers.length(Files.size(path(files.name(number))));
      case LIST -> {
        try (var inside = Files.list(path(files.folder(number)))) {
          Answers.together((int) inside.count(), files, number);
        }
      }
      case RENAME -> Files.move(path(files.name(number)), path(files.renamed().name(number)));
      case DELETE -> Files.delete(path(files.name(number)));
      default -> throw new IllegalArgumentException(work.name());
    }
  }

  private void create(SmallFiles files, int number) throws IOException {
    Files.createDirectories(path(files.folder(number)));
    try (FileChannel file = create(path(files.name(number)))) {
      write(file, SmallFiles.content(number).buffer());
      file.force(true);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(path(name));
    for (int copy = 0; copy < COPIES; copy++) {
      Files.deleteIfExists(path(name, copy));
    }
  }

  @Override
  public List<ProcessHandle> servers() {
    return List.of();
  }

  @Override
  public void close() {
    // it has no servers
  }
}
