package dev.troupe.app.aurora;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.disk.TextFiles;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.http.LongCalls;
import dev.troupe.app.node.http.LongCalls.Call;
import dev.troupe.aurora.Aurora;
import dev.troupe.aurora.AuroraNode;
import dev.troupe.aurora.SqlCursor;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.port.PortSettings;
import dev.troupe.aurora.session.WriteGuard;
import dev.troupe.aurora.tokens.Tokens;
import dev.troupe.aurora.volume.VolumeException;
import dev.troupe.journal.budget.DiskAccount;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.net.users.Login;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/** The routes below {@code /sql}, for {@code troupe sql} and for backups. */
final class SqlCalls implements AutoCloseable {
  private final AuroraNode aurora;
  private final LongCalls calls;

  /** Files on their way in or out. The node opens no path that a client names. */
  private final Path transfers;

  private final DiskAccount space;

  SqlCalls(NodeContext node, AuroraNode aurora) throws IOException {
    this.aurora = aurora;
    this.transfers = node.settings().data().resolve("aurora-transfers");
    Disk.deleteTree(transfers);
    this.space = DiskBudget.of(node.system()).forScratch("aurora-transfers", transfers);
    boolean open = PortSettings.of(node.system().settings().config()).password().isEmpty();
    this.calls = new LongCalls(node, AuroraNode.ROLE, open, SqlCalls::statusOf);
  }

  NodeService.Route route() {
    return calls
        .route(
            Map.of(
                "/sql",
                this::execute,
                "/sql/status",
                call -> call.answer(VolumeJson.of(call.await(aurora.admin().status()))),
                "/sql/accept-loss",
                this::acceptLoss,
                "/sql/import",
                this::load,
                "/sql/export",
                this::save))
        .permitting(SqlCalls::permits);
  }

  private static boolean permits(Login user, HttpRequest request) {
    return switch (request.getUri().path()) {
      case "/sql", "/sql/status", "/sql/export" -> user.mayRead(AuroraNode.ROLE);
      case "/sql/import" -> user.mayWrite(AuroraNode.ROLE);
      default -> user.isAdmin();
    };
  }

  private static int statusOf(Exception failure) {
    if (failure instanceof SqlException sql) {
      return switch (sql.reason()) {
        case UNAVAILABLE, UNKNOWN_OUTCOME -> 503;
        default -> 409;
      };
    }
    return failure instanceof VolumeException ? 503 : 500;
  }

  private void acceptLoss(Call call) throws IOException {
    boolean dryRun = call.query().get("dry-run").isPresent();
    try {
      call.answer(
          VolumeJson.of(
              call.await(aurora.admin().acceptLoss(call.query().getAll("lost"), dryRun))));
    } catch (IllegalStateException refused) {
      throw new SqlException(SqlException.Reason.CONFLICT, refused.getMessage());
    }
  }

  private void execute(Call call) throws IOException {
    String script = TextFiles.decode(SqlClient.readScript(call.body()));
    Aurora database = aurora.client();
    try (SqlSession session =
        call.query().get("replica").isPresent() ? database.replicaSession() : database.session()) {
      call.user()
          .ifPresent(
              user ->
                  WriteGuard.restrict(session, call.user(), () -> user.mayWrite(AuroraNode.ROLE)));
      int done = 0;
      for (Tokens tokens = new Tokens(script); tokens.hasStatement(); done++) {
        int start = tokens.start();
        try {
          run(tokens.takeStatement(), session, call);
        } catch (SqlException e) {
          long line = 1 + script.chars().limit(start).filter(c -> c == '\n').count();
          String where = "statement %s, at line %s: ".formatted(done + 1, line);
          boolean isAlone = done == 0 && !tokens.hasStatement();
          throw isAlone ? e : new SqlException(e.reason(), e.code(), where + e.getMessage());
        }
      }
      if (session.transaction() != SqlSession.Transaction.NONE) {
        throw new SqlException(
            SqlException.Reason.TRANSACTION_LOST,
            "the last transaction has no COMMIT, and was rolled back");
      }
      call.answer(Map.of("statements", done));
    }
  }

  /** A client that asks for batches gets a large result in parts, all but the last with "more". */
  private static void run(String sql, SqlSession session, Call call) throws IOException {
    if (call.query().get("batches").isEmpty()) {
      call.send(json(call.await(session.execute(sql))));
      return;
    }
    try (SqlCursor cursor = call.await(session.stream(sql, List.of()))) {
      while (cursor.hasMore()) {
        call.send(json(call.await(cursor.next())).put("more", cursor.hasMore()));
      }
    }
  }

  private static ObjectNode json(SqlResult result) {
    ObjectNode json = Json.MAPPER.createObjectNode();
    ArrayNode columns = json.putArray("columns");
    result.columns().forEach(column -> columns.add(column.name()));
    // Lazily, so that a large result is not in the heap twice.
    Iterable<List<Object>> rows =
        () ->
            result.rows().stream()
                .map(row -> row.stream().map(SqlCalls::value).toList())
                .iterator();
    return json.putPOJO("rows", rows).put("changes", result.changes());
  }

  private static Object value(Object value) {
    return value instanceof byte[] blob ? Map.of("base64", blob) : value;
  }

  /**
   * The body is the file, and behind it so many bytes of its write-ahead log as {@code wal} says.
   */
  private void load(Call call) throws IOException {
    long wal = Long.parseLong(call.query().getOrElse("wal", "0"));
    if (wal < 0 || wal > call.length()) {
      throw new IllegalArgumentException("wal must be 0 to the body's length");
    }
    try (Transfer transfer = new Transfer(call)) {
      space.require(2 * call.length()); // The segments need as much again.
      receive(call.body(), call.length() - wal, transfer.file);
      if (wal > 0) {
        receive(call.body(), wal, Path.of(transfer.file + "-wal"));
      }
      boolean replace = call.query().get("replace").isPresent();
      long bytes = call.await(aurora.client().importFile(transfer.file, replace, transfer));
      call.answer(Map.of("bytes", bytes));
    }
  }

  private static void receive(InputStream body, long bytes, Path file) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      SqlClient.copy(body, bytes, out, piece -> {});
    }
  }

  /**
   * A file keeps a slow client from holding a snapshot. Without space for one, the pages go
   * directly.
   */
  private void save(Call call) throws IOException {
    if (space.recount() <= 0 || !savedThroughFile(call)) {
      aurora.export(call::answerWith);
    }
  }

  private boolean savedThroughFile(Call call) throws IOException {
    AtomicBoolean fits = new AtomicBoolean(true);
    try (Transfer transfer = new Transfer(call)) {
      Aurora.Progress withinSpace =
          (done, total) -> {
            if (space.recount() < total - done) {
              fits.set(false);
              throw new SqlException(SqlException.Reason.CANCELLED, space.limit());
            }
            transfer.moved(done, total);
          };
      call.await(aurora.client().exportFile(transfer.file, withinSpace));
      call.answerWith(transfer.file);
    } catch (SqlException e) {
      if (fits.get()) {
        throw e;
      }
    }
    return fits.get();
  }

  @Override
  public void close() {
    calls.close();
  }

  /** A folder for one import or export, which ends when the client has gone. */
  private final class Transfer implements Aurora.Progress, Closeable {
    private final Call call;
    private final Path file;
    private volatile boolean closed;

    Transfer(Call call) throws IOException {
      this.call = call;
      this.file =
          Files.createTempDirectory(Files.createDirectories(transfers), "").resolve("database");
    }

    @Override
    public void moved(long done, long total) {
      if (closed) {
        throw new SqlException(SqlException.Reason.CANCELLED, "the client has gone");
      }
      call.progress(Json.MAPPER.createObjectNode().put("done", done).put("total", total));
    }

    @Override
    public void close() throws IOException {
      closed = true;
      Disk.deleteTree(file.getParent());
    }
  }
}
