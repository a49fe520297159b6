package dev.troupe.bench.fs;

import static dev.troupe.bench.fs.Pieces.MEGABYTE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.troupe.bench.drive.Folders;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** A file that has to reach the servers, and one that fits into a cache. */
record LargeFiles(Turn turn) {
  private static final int CACHED_MEGABYTES = 8;
  private static final int PAGE = 4096;

  void run() throws IOException, InterruptedException {
    Path directory = turn.directory("large");
    stream(directory.resolve("large"), turn.plan().megabytes());
    int cached = Math.min(CACHED_MEGABYTES, turn.plan().megabytes());
    reread(directory.resolve("cached"), cached);
    pages(directory.resolve("pages"), cached * MEGABYTE / PAGE);
    Folders.delete(directory);
  }

  void stream(Path file, int megabytes) throws IOException, InterruptedException {
    turn.time(
        "write, sync",
        "MB",
        latencies -> {
          Pieces.write(file, 0, megabytes, MEGABYTE);
          Turn.sync(file);
          return megabytes;
        });
    turn.time(
        "read elsewhere",
        "MB",
        latencies -> {
          Pieces.read(turn.there(file), 0, megabytes, MEGABYTE);
          return megabytes;
        });
  }

  private void reread(Path file, int megabytes) throws IOException, InterruptedException {
    Pieces.write(file, 0, megabytes, MEGABYTE);
    turn.time(
        "read again",
        "MB",
        latencies -> megabytes * turn.repeat(i -> Pieces.read(file, 0, megabytes, MEGABYTE)));
  }

  private void pages(Path file, int count) throws IOException, InterruptedException {
    Pieces.write(file, 0, count, PAGE);
    int[] pieces = IntStream.range(0, count).toArray();
    SplittableRandom random = new SplittableRandom(1);
    ByteBuffer buffer = ByteBuffer.allocate(PAGE);
    try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
      Turn.Step write =
          i -> {
            int page = random.nextInt(count);
            channel.write(Pieces.of(++pieces[page], PAGE), (long) page * PAGE);
          };
      Turn.Step read =
          i -> {
            int page = random.nextInt(count);
            channel.read(buffer.clear(), (long) page * PAGE);
            Turn.check(buffer.flip().equals(Pieces.of(pieces[page], PAGE)), "bytes", file);
          };
      turn.time("write 4 KiB", "call", latencies -> turn.repeat(write));
      turn.time("read 4 KiB", "call", latencies -> turn.repeat(read));
    }
  }
}
