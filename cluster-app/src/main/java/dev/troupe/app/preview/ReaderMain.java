package dev.troupe.app.preview;

import dev.troupe.app.preview.ReaderProtocol.Answer;
import dev.troupe.app.preview.ReaderProtocol.Kind;
import dev.troupe.app.preview.ReaderProtocol.Order;
import dev.troupe.app.preview.ReaderProtocol.Request;
import dev.troupe.mapreduce.task.child.Frames;
import dev.troupe.mapreduce.task.rows.TableHead;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.upkeep.TableLog;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.ReadableByteChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The JVM that reads one table's first rows for the page. It talks to its node through its standard
 * input and output, and cuts the result to a size that the node can pass on.
 */
final class ReaderMain {
  private static final int ROWS = 20;
  private static final int VERSIONS = 20;
  private static final int FILES = 100;
  private static final int MAX_COLUMNS = 200;
  private static final int LONGEST_CELL = 200;
  private static final int LETTERS_OF_A_ROW = 10_000;
  private static final int LONGEST_FAILURE = 2_000;

  private ReaderMain() {}

  /** Its argument is the number of seconds after which it ends, even if its node has died. */
  public static void main(String[] args) throws IOException {
    CompletableFuture.delayedExecutor(Long.parseLong(args[0]), TimeUnit.SECONDS, Runnable::run)
        .execute(() -> Runtime.getRuntime().halt(1));
    System.setOut(System.err);
    ReadableByteChannel in = new FileInputStream(FileDescriptor.in).getChannel();
    var requests =
        new Frames.Writer<>(new FileOutputStream(FileDescriptor.out).getChannel(), Request.class);
    Order order = new Frames.Reader<>(in, Order.class).read();
    NodeFiles files = new NodeFiles(requests, new Frames.Reader<>(in, Answer.class));
    Request last;
    try {
      last = Request.of(Kind.SHOW, PlainText.json(read(files, order)));
    } catch (IOException | RuntimeException | StackOverflowError e) {
      String why = Objects.requireNonNullElse(e.getMessage(), e.toString());
      last = Request.of(Kind.FAIL, cut(why, LONGEST_FAILURE));
    }
    requests.write(last);
  }

  private static Map<String, Object> read(NodeFiles files, Order order) throws IOException {
    // A single file shows its own rows, even if its table's log no longer names it.
    Map<String, String> parameters =
        Map.of("input.ignore-table-log", String.valueOf(!order.isFolder()));
    String path = order.version().isEmpty() ? order.path() : order.path() + "@v" + order.version();
    FirstRows first = FirstRows.read(files, path, parameters, ROWS + 1, FILES);
    TableHead head = first.head();
    List<Column> columns = head.columns().stream().limit(MAX_COLUMNS).toList();
    int width = Math.min(LONGEST_CELL, LETTERS_OF_A_ROW / Math.max(1, columns.size()));
    Map<String, Object> json = new HashMap<>();
    json.put(
        "columns",
        columns.stream()
            .map(it -> Map.of("name", cut(it.name(), width), "type", cut(it.typeName(), width)))
            .toList());
    json.put(
        "rows",
        head.rows().stream()
            .limit(ROWS)
            .map(row -> columns.stream().map(it -> cell(row.get(it.name()), width)).toList())
            .toList());
    json.put("allColumns", (long) head.columns().size());
    boolean full = head.rows().size() > ROWS;
    json.put("more", full || first.unreadFiles() > 0);
    json.put("unreadFiles", full ? 0L : (long) first.unreadFiles());
    json.put("versions", order.isFolder() ? versions(files, order.path()) : List.of());
    return json;
  }

  private static List<?> versions(NodeFiles files, String folder) {
    String table = folder.replaceFirst("/$", "");
    return TableLog.of(files, table).stream()
        .flatMap(log -> log.history(files, table, VERSIONS).stream())
        .map(
            it ->
                Map.of(
                    "number",
                    String.valueOf(it.number()),
                    "millis",
                    it.time().toEpochMilli(),
                    "operation",
                    cut(it.operation(), LONGEST_CELL)))
        .toList();
  }

  /** Always a text or null, because a number of JavaScript has only 53 bits. */
  private static String cell(Object value, int width) {
    return value == null ? null : cut(PlainText.of(value), width);
  }

  private static String cut(String text, int max) {
    return text.codePointCount(0, text.length()) <= max
        ? text
        : text.substring(0, text.offsetByCodePoints(0, max)) + "…";
  }
}
