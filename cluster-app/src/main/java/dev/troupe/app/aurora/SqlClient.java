package dev.troupe.app.aurora;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.Screen;
import dev.troupe.app.client.ServiceClient;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.aurora.AuroraNode;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** A command's side of the routes below {@code /sql}. */
public final class SqlClient {
  /** How each SQLite file begins. */
  public static final String MAGIC = "SQLite format 3\0";

  private static final String TABLES =
      "SELECT name, type FROM sqlite_schema WHERE type IN ('table', 'view')"
          + " AND name NOT GLOB 'sqlite_*' ORDER BY name";

  private static final int MAX_SCRIPT_BYTES = 4 << 20;
  private static final double MEGA = 1e6;

  private final ServiceClient service;
  private final Screen screen;

  public SqlClient(KnownCluster cluster, Screen screen) {
    this.service = ServiceClient.ifOpen(cluster, AuroraNode.ROLE);
    this.screen = screen;
  }

  /** Reads statements, and fails if they are more than one call takes. */
  public static byte[] readScript(InputStream in) throws IOException {
    byte[] script = in.readNBytes(MAX_SCRIPT_BYTES + 1);
    if (script.length > MAX_SCRIPT_BYTES) {
      throw new IOException(
          "the statements have more than 4 MiB: use psql, or load them with sqlite3 and import its file");
    }
    return script;
  }

  /**
   * Runs statements, and hands over each one's {@code columns}, {@code rows} and {@code changes}.
   */
  public void execute(String script, boolean atReplica, Consumer<JsonNode> results)
      throws IOException {
    service.call(atReplica ? "/sql?replica" : "/sql", script.getBytes(UTF_8), results);
  }

  /** The same for results of any size. A part with {@code more} goes on in the next. */
  public void stream(String script, boolean atReplica, Consumer<JsonNode> parts)
      throws IOException {
    service.call(
        atReplica ? "/sql?batches&replica" : "/sql?batches", script.getBytes(UTF_8), parts);
  }

  /** The result of a query for the name and type of each table and view. */
  public JsonNode tables() throws IOException {
    List<JsonNode> results = new ArrayList<>();
    execute(TABLES, /* atReplica= */ false, results::add);
    return results.get(0);
  }

  /** The writer, the replicas and all segments. */
  public JsonNode status() throws IOException {
    return service.call("/sql/status");
  }

  /** Goes on with the surviving segments, and tells what they have. */
  public JsonNode acceptLoss(List<String> lost, boolean dryRun) throws IOException {
    StringJoiner path = new StringJoiner("&", "/sql/accept-loss?", "");
    lost.forEach(node -> path.add("lost=" + URLEncoder.encode(node, UTF_8)));
    if (dryRun) {
      path.add("dry-run");
    }
    String doing = "the surviving segments check their pages";
    try (var answer =
        service.open(path.toString(), 0, none -> {}, now -> screen.progress(doing, doing))) {
      return answer.result();
    } finally {
      screen.clear();
    }
  }

  /**
   * Imports a SQLite file, and gives the database's size.
   *
   * @param in the file's bytes, and then those of its write-ahead log
   * @param beforeEnd runs when all is read, and may still throw to prevent the import
   */
  public long load(
      InputStream in, long fileBytes, long walBytes, boolean replace, Runnable beforeEnd)
      throws IOException {
    String path = "/sql/import?wal=" + walBytes + (replace ? "&replace" : "");
    long all = fileBytes + walBytes;
    ServiceClient.Body body =
        out -> {
          copy(in, all - 1, out, done -> show("sent", done, all));
          int last = in.read();
          beforeEnd.run();
          out.write(last);
        };
    try (var answer = service.open(path, all, body, shown("imported"))) {
      return answer.result().path("bytes").asLong();
    } finally {
      screen.clear();
    }
  }

  /** Writes one snapshot as a SQLite file, and gives its size. */
  public long save(OutputStream out) throws IOException {
    try (var answer = service.open("/sql/export", 0, none -> {}, shown("read"))) {
      long all = answer.result().path("bytes").asLong();
      copy(answer.rest(), all, out, done -> show("written", done, all));
      return all;
    } finally {
      screen.clear();
    }
  }

  static void copy(InputStream in, long bytes, OutputStream out, LongConsumer progress)
      throws IOException {
    byte[] piece = new byte[256 << 10];
    for (long done = 0; done < bytes; ) {
      int length = in.readNBytes(piece, 0, (int) Math.min(piece.length, bytes - done));
      if (length == 0) {
        throw new EOFException("the database ends after " + done + " of " + bytes + " bytes");
      }
      out.write(piece, 0, length);
      done += length;
      progress.accept(done);
    }
  }

  private Consumer<JsonNode> shown(String what) {
    return now -> show(what, now.path("done").asLong(), now.path("total").asLong());
  }

  private void show(String what, long done, long total) {
    screen.progress(
        done,
        total,
        String.format(Locale.ROOT, "%,.0f of %,.0f MB %s", done / MEGA, total / MEGA, what));
  }
}
