package dev.troupe.gfs.disk;

import dev.troupe.gfs.GfsLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * What one disk of a chunkserver takes, with and without its journal: run it with the test class
 * path and a folder in which it may work.
 */
final class DiskFigures {
  private static final JournalLimits JOURNAL =
      new JournalLimits(128L << 20, 256 << 10, Duration.ZERO);
  private static final int SMALL = 1_600;
  private static final int MEGABYTES = 64;

  private interface Work {
    void of(int thread) throws IOException;
  }

  private DiskFigures() {}

  public static void main(String[] args) throws Exception {
    Path folder = Files.createTempDirectory(Path.of(args[0]), "figures");
    for (int threads : List.of(1, 1, 8)) {
      smallChunks(folder, JournalLimits.OFF, threads);
      smallChunks(folder, JOURNAL, threads);
    }
    for (int threads : List.of(1, 3)) {
      for (int batch : List.of(1, 4, MEGABYTES)) {
        streams(folder, threads, batch);
      }
    }
    Files.delete(folder);
  }

  private static void smallChunks(Path folder, JournalLimits limits, int threads) throws Exception {
    List<Piece> piece = List.of(piece(4_096));
    try (ChunkStore store = new ChunkStore(FolderFiles.of(folder, 256), true, limits)) {
      double seconds =
          seconds(
              threads,
              thread -> {
                for (int handle = thread; handle < SMALL; handle += threads) {
                  store.create(handle, 1).append(piece);
                }
              });
      double checkpoint = seconds(1, thread -> store.checkpoint(0));
      System.out.printf(
          "chunks of 4 KiB, %d threads, journal %s: %,.0f a second; %,.0f with a checkpoint%n",
          threads,
          limits.equals(JOURNAL) ? "on" : "off",
          SMALL / seconds,
          SMALL / (seconds + checkpoint));
    }
    empty(folder);
  }

  private static void streams(Path folder, int threads, int batch) throws Exception {
    List<Piece> pieces = Collections.nCopies(batch, piece(GfsLimits.PIECE));
    try (ChunkStore store = new ChunkStore(FolderFiles.of(folder, 256), true, JOURNAL)) {
      double seconds =
          seconds(
              threads,
              thread -> {
                StoredReplica replica = store.create(thread, 1);
                for (int done = 0; done < MEGABYTES; done += batch) {
                  replica.append(pieces);
                }
              });
      System.out.printf(
          "%d streams, synced after each %d MiB: %,.0f MiB a second together%n",
          threads, batch, threads * MEGABYTES / seconds);
    }
    empty(folder);
  }

  private static Piece piece(int count) {
    byte[] bytes = new byte[count];
    new Random(1).nextBytes(bytes);
    return Piece.of(bytes, Checksums.ofBlocks(bytes, count));
  }

  private static double seconds(int threads, Work work) throws Exception {
    List<Callable<Integer>> tasks =
        IntStream.range(0, threads)
            .<Callable<Integer>>mapToObj(
                thread ->
                    () -> {
                      work.of(thread);
                      return thread;
                    })
            .toList();
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    long began = System.nanoTime();
    try {
      for (Future<Integer> task : pool.invokeAll(tasks)) {
        task.get();
      }
    } finally {
      pool.shutdown();
    }
    return (System.nanoTime() - began) / 1e9;
  }

  private static void empty(Path folder) throws IOException {
    for (String name : folder.toFile().list()) {
      Files.delete(folder.resolve(name));
    }
  }
}
