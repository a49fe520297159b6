package dev.troupe.bench.mapreduce;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The floor: what one would write by hand for one thread, if all fits into memory. */
final class PlainThread {

  private static final int BLOCK = 1 << 20;

  private PlainThread() {}

  /** Runs the jobs that a {@link JvmRunner} requests. */
  public static void main(String[] args) throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    System.out.println(JvmRunner.READY);
    for (String kind = in.readLine(); kind != null; kind = in.readLine()) {
      Path text = Path.of(in.readLine());
      Path folder = Files.createDirectory(Path.of(in.readLine()));
      run(JobKind.valueOf(kind), text, folder.resolve("part-0"));
      System.out.println(JvmRunner.READY);
    }
  }

  /** Does a job; the result is on the disk when it returns. */
  static void run(JobKind kind, Path text, Path result) throws IOException {
    switch (kind) {
      case WORD_COUNT -> count(text, result);
      case SORT -> sort(text, result);
      default -> throw new IllegalArgumentException(kind.name());
    }
  }

  private static final class Counter {
    private long count;
  }

  /** Words are made of ASCII letters, as the text is ASCII. */
  private static void count(Path text, Path result) throws IOException {
    Map<String, Counter> counts = new HashMap<>();
    byte[] block = new byte[BLOCK];
    StringBuilder word = new StringBuilder();
    try (InputStream in = Files.newInputStream(text)) {
      for (int length = in.read(block); length >= 0; length = in.read(block)) {
        for (int i = 0; i < length; i++) {
          int letter = block[i] | 0x20; // a small one
          if (letter >= 'a' && letter <= 'z') {
            word.append((char) letter);
          } else if (word.length() > 0) {
            counts.computeIfAbsent(word.toString(), key -> new Counter()).count++;
            word.setLength(0);
          }
        }
      }
    }
    if (word.length() > 0) {
      counts.computeIfAbsent(word.toString(), key -> new Counter()).count++;
    }
    List<String> lines = new ArrayList<>();
    new TreeMap<>(counts).forEach((key, counter) -> lines.add(key + "\t" + counter.count));
    write(lines, result);
  }

  private static void sort(Path text, Path result) throws IOException {
    List<String> lines = new ArrayList<>();
    try (BufferedReader in = Files.newBufferedReader(text, StandardCharsets.ISO_8859_1)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        lines.add(line);
      }
    }
    lines.sort(null);
    write(lines, result);
  }

  private static void write(List<String> lines, Path result) throws IOException {
    ByteBuffer block = ByteBuffer.allocate(2 * BLOCK);
    try (FileChannel out =
        FileChannel.open(result, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      for (String line : lines) {
        block.put(line.getBytes(StandardCharsets.ISO_8859_1)).put((byte) '\n');
        if (block.position() >= BLOCK) {
          flush(block, out);
        }
      }
      flush(block, out);
      out.force(true);
    }
  }

  private static void flush(ByteBuffer block, FileChannel out) throws IOException {
    block.flip();
    while (block.hasRemaining()) {
      out.write(block);
    }
    block.clear();
  }
}
