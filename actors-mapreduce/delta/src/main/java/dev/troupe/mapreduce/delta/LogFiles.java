package dev.troupe.mapreduce.delta;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.formats.parquet.ParquetFormat;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.files.FileTree.Entry;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.Rows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/** Lists one table's log, and reads the actions in its files. */
record LogFiles(LogSource source, String table) {

  /** The columns of a checkpoint that are read. */
  private static final Set<String> KINDS =
      Set.of("protocol", "metaData", "add", "remove", "txn", "domainMetadata", "sidecar");

  /** Files are read whole, into the heap of the node that plans or commits the job. */
  private static final long LONGEST_FILE = 256 << 20;

  private static final long BYTES_AT_ONCE = 16 << 20;
  private static final int FILES_AT_ONCE = 16;

  String folder() {
    return table + "/" + LogSegment.FOLDER;
  }

  /** One request lists all of it, so {@code _last_checkpoint} would save nothing. */
  CompletionStage<LogSegment.Listing> list() {
    return source
        .listing(List.of(folder()))
        .thenApply(found -> LogSegment.Listing.of(table, found.files()));
  }

  /** Likewise for a writer, which may be the first. */
  CompletionStage<LogSegment.Listing> listIfThere() {
    return source
        .exists(folder())
        .thenCompose(
            there -> there ? list() : completedFuture(LogSegment.Listing.of(table, List.of())));
  }

  /** For a writer. */
  CompletionStage<Snapshot> newest(LogSegment.Listing listing) {
    return listing.latest() < 0
        ? completedFuture(Snapshot.none(table))
        : snapshot(listing.segment(OptionalLong.empty()), true);
  }

  /** Brings a snapshot up to the listing's newest version. */
  CompletionStage<Snapshot> advance(Snapshot snapshot, LogSegment.Listing listing) {
    return listing.latest() <= snapshot.version()
        ? completedFuture(snapshot)
        : read(listing.after(snapshot.version(), listing.latest()), snapshot::apply)
            .thenApply(done -> snapshot.reached(listing.latest()));
  }

  /** Replays a version; a reader needs no statistics, tombstones and transactions. */
  CompletionStage<Snapshot> snapshot(LogSegment segment, boolean forWriter) {
    Snapshot snapshot = new Snapshot(table, forWriter);
    List<String> sidecars = new ArrayList<>();
    return read(
            segment.checkpoint(),
            (kind, action) -> {
              if (kind.equals("sidecar")) {
                String path = FilePaths.decoded(action.text("path"));
                sidecars.add(folder() + "/_sidecars/" + path.substring(path.lastIndexOf('/') + 1));
              } else {
                snapshot.apply(kind, action);
              }
            })
        .thenCompose(
            done ->
                sidecars.isEmpty()
                    ? completedFuture(null)
                    : source
                        .listing(sidecars)
                        .thenCompose(all -> read(all.files(), snapshot::apply)))
        .thenCompose(done -> read(segment.entries(), snapshot::apply))
        .thenApply(done -> snapshot.reached(segment.version()));
  }

  /** Gives each action with its kind, such as {@code add}, in the order of the files. */
  CompletionStage<Void> read(List<Entry> files, BiConsumer<String, Action> actions) {
    return readEach(files, (file, bytes) -> parse(file.path(), bytes, actions));
  }

  /** Gives each file's bytes, in their order. */
  CompletionStage<Void> readEach(List<Entry> files, BiConsumer<Entry, byte[]> actions) {
    CompletionStage<Void> all = completedFuture(null);
    List<Entry> batch = new ArrayList<>();
    long bytes = 0;
    for (Entry file : files) {
      if (file.length() > LONGEST_FILE) {
        throw new InvalidJobException(
            file.path() + " is over 256 MiB; merge the table's files, and write a checkpoint");
      }
      bytes += file.length();
      if (batch.size() == FILES_AT_ONCE || bytes > BYTES_AT_ONCE) {
        all = thenRead(all, batch, actions);
        batch = new ArrayList<>();
        bytes = file.length();
      }
      batch.add(file);
    }
    return thenRead(all, batch, actions);
  }

  private CompletionStage<Void> thenRead(
      CompletionStage<Void> before, List<Entry> batch, BiConsumer<Entry, byte[]> actions) {
    return before.thenCompose(
        done -> {
          CompletionStage<Void> all = completedFuture(null);
          for (Entry file : batch) {
            all =
                all.thenAcceptBoth(
                    source.read(file), (unused, bytes) -> actions.accept(file, bytes));
          }
          return all;
        });
  }

  /** One line of JSON for each. */
  static byte[] bytes(List<Action> lines) {
    StringBuilder text = new StringBuilder();
    lines.forEach(line -> text.append(PlainText.json(line.fields())).append('\n'));
    return text.toString().getBytes(UTF_8);
  }

  static void parse(String path, byte[] bytes, BiConsumer<String, Action> actions) {
    try {
      if (bytes.length == 0) {
        throw new IOException("it is empty");
      } else if (path.endsWith(".json")) {
        new String(bytes, UTF_8)
            .lines()
            .filter(line -> !line.isBlank())
            .forEach(line -> parseLine(line, actions));
      } else {
        parseParquet(path, bytes, actions);
      }
    } catch (InvalidJobException refused) {
      throw refused;
    } catch (IOException | RuntimeException e) {
      throw new InvalidJobException(path + " is damaged: " + e.getMessage(), e);
    }
  }

  private static void parseLine(String line, BiConsumer<String, Action> actions) {
    if (!(JsonValue.parse(line).plain() instanceof Map<?, ?> kinds)) {
      throw new IllegalArgumentException("a line is no object");
    }
    kinds.forEach((kind, fields) -> give((String) kind, fields, actions));
  }

  private static void parseParquet(String path, byte[] bytes, BiConsumer<String, Action> actions)
      throws IOException {
    try (Rows rows =
        new ParquetFormat()
            .read(
                new FileEnd(bytes, bytes.length),
                FileList.whole(path, bytes.length),
                KINDS::contains,
                InputFilter.NONE)) {
      while (rows.next()) {
        Object[] row = rows.value();
        for (int i = 0; i < row.length; i++) {
          give(rows.columns().get(i).name(), row[i], actions);
        }
      }
    }
  }

  private static void give(String kind, Object value, BiConsumer<String, Action> actions) {
    if (value instanceof Map<?, ?> fields) {
      actions.accept(kind, new Action(fields));
    }
  }
}
