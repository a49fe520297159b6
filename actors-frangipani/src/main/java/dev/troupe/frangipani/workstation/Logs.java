package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.LogRecord;
import dev.troupe.frangipani.petal.Countdown;
import dev.troupe.frangipani.petal.Cut;
import dev.troupe.frangipani.petal.PetalClient;
import dev.troupe.frangipani.petal.Put;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads, carries out and erases the logs in Petal. */
public record Logs(PetalClient petal) {
  private static final Logger LOG = LoggerFactory.getLogger(Logs.class);

  /** The part of a log's last whole record that is not in place. */
  void readDue(int slot, Consumer<Optional<LogRecord>> then) {
    List<LogRecord> whole = new ArrayList<>();
    Countdown both = new Countdown();
    for (int half = 0; half < 2; half++) {
      long start = Layout.log(slot, half);
      Runnable ended = both.part();
      petal.read(
          start,
          first ->
              readAll(
                  petal::read,
                  LongStream.range(start, start + LogRecord.parts(first)).boxed().toList(),
                  blocks -> {
                    if (first == null || blocks.contains(null)) {
                      LOG.error("every copy of a block of log {} is damaged: run fsck", slot);
                    }
                    LogRecord.of(blocks).ifPresent(whole::add);
                    ended.run();
                  }));
    }
    both.whenAllEnded(
        () ->
            whole.stream()
                .max(
                    Comparator.comparingLong(LogRecord::lease)
                        .thenComparingLong(LogRecord::sequence))
                .ifPresentOrElse(last -> compare(last, then), () -> then.accept(Optional.empty())));
  }

  private void compare(LogRecord last, Consumer<Optional<LogRecord>> then) {
    readAll(
        petal::read,
        last.metadata().stream().map(Put::block).toList(),
        stored -> then.accept(Optional.of(last.missingFrom(stored))));
  }

  public static void readAll(Cache.Source source, List<Long> blocks, Consumer<List<byte[]>> then) {
    byte[][] found = new byte[blocks.size()][];
    Countdown all = new Countdown();
    for (int i = 0; i < found.length; i++) {
      int at = i;
      Runnable ended = all.part();
      source.read(
          blocks.get(i),
          bytes -> {
            found[at] = bytes;
            ended.run();
          });
    }
    all.whenAllEnded(() -> then.accept(Arrays.asList(found)));
  }

  /**
   * Of a record that counts. The inodes come last, since they tell a replay that the rest is done.
   */
  void putInPlace(List<Cut> cuts, List<Put> data, List<Put> metadata, Runnable then) {
    Set<Long> replaced = data.stream().map(Put::block).collect(Collectors.toSet());
    List<Cut> needed =
        cuts.stream()
            .filter(cut -> !LongStream.range(cut.block(), cut.end()).allMatch(replaced::contains))
            .toList();
    petal.cut(needed, () -> petal.write(data, () -> petal.write(metadata, then)));
  }

  /** Of records with so many blocks at most. */
  void erase(int slot, int parts, Runnable then) {
    petal.cut(
        IntStream.range(0, 2)
            .mapToObj(half -> new Cut(Layout.log(slot, half), 0, Layout.log(slot, half) + parts))
            .toList(),
        then);
  }
}
