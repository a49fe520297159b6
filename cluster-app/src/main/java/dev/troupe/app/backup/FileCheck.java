package dev.troupe.app.backup;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.Parallel;
import dev.troupe.app.Screen;
import dev.troupe.app.TextTable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;

/**
 * Checks lists of files against their pieces. It reads a piece once, however many lists have it.
 */
final class FileCheck {
  private static final Parallel PARALLEL = new Parallel(8);

  private final Pieces pieces;
  private final Screen screen;

  /** The short names of the pieces that earlier lists have shown to be sound, sorted. */
  private long[] sound = {};

  FileCheck(Pieces pieces, Screen screen) {
    this.pieces = pieces;
    this.screen = screen;
  }

  /** Names each damaged piece, and then throws a {@link CommandFailure} if there was one. */
  Report of(SelectedFiles files) {
    try {
      LongStream.Builder named = LongStream.builder();
      files.read(
          batch ->
              batch.forEach(
                  entry -> entry.pieces().forEach(name -> named.add(Pieces.shortName(name)))));
      return new Pass(Pieces.union(sound, named.build())).over(files);
    } catch (IOException e) {
      throw CommandFailure.failed(
          files.list().file() + ": " + reason(e) + "; nothing was written", e);
    }
  }

  private static String reason(IOException e) {
    if (e instanceof EOFException) {
      return "it is cut short";
    }
    return e instanceof NoSuchFileException ? "it is missing" : Failures.text(e);
  }

  /** Gzip's checksum does not notice a piece that another sound file has replaced. */
  private static void requireLength(Entry file, int piece, long found) throws IOException {
    long max = file.chunkSize() > 0 ? file.chunkSize() : file.length();
    long expected = Math.min(max, file.length() - piece * max);
    if (file.kind() == Entry.Kind.FILE && found != expected) {
      throw new IOException("it has " + found + " bytes in place of " + expected);
    }
  }

  private final class Pass {
    private final long[] names;
    private final BitSet begun = new BitSet();
    private final Set<Long> damaged = ConcurrentHashMap.newKeySet();
    private final FileCount count = new FileCount(screen);

    Pass(long[] names) {
      this.names = names;
    }

    Report over(SelectedFiles files) throws IOException {
      Instant taken = files.read(batch -> PARALLEL.map(batch, entry -> 0L, this::check));
      sound = LongStream.of(names).filter(name -> !damaged.contains(name)).toArray();
      if (!damaged.isEmpty()) {
        throw new IOException(damaged.size() + " of its pieces cannot be read");
      }
      List<String> lacking =
          files.list().lacking().stream().filter(files.selection()::takes).toList();
      lacking.forEach(
          path -> screen.line(TextTable.visible(files.list().file() + " lacks " + path)));
      return count.report(taken, lacking.size());
    }

    private Entry check(Entry entry) throws IOException {
      for (int index = 0; index < entry.pieces().size(); index++) {
        String name = entry.pieces().get(index);
        if (begin(Pieces.shortName(name))) {
          try (InputStream in = pieces.open(name)) {
            requireLength(entry, index, in.transferTo(OutputStream.nullOutputStream()));
          } catch (IOException e) {
            damaged.add(Pieces.shortName(name));
            screen.line(
                TextTable.visible(
                    pieces.file(name) + ", a piece of " + entry.path() + ": " + reason(e)));
          }
        }
      }
      count.add(entry);
      return entry;
    }

    private synchronized boolean begin(long name) {
      int index = Arrays.binarySearch(names, name);
      boolean first = !begun.get(index) && Arrays.binarySearch(sound, name) < 0;
      begun.set(index);
      return first;
    }
  }
}
