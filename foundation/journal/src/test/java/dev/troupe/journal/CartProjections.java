package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.Await;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.projection.Projection;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.jdbc.JdbcSession;
import org.apache.pekko.projection.jdbc.javadsl.JdbcHandler;
import org.apache.pekko.projection.jdbc.javadsl.JdbcProjection;

/**
 * Carts that write, and Pekko Projections over four ranges of slices that copy their events to H2.
 * A row and its offset are one transaction, so a repeated event would show as well as a lost one.
 */
public final class CartProjections implements AutoCloseable {
  public static final String SETTINGS =
      """
      pekko.projection {
        jdbc.dialect = h2-dialect
        jdbc.blocking-jdbc-dispatcher.thread-pool-executor.fixed-pool-size = 2
        restart-backoff { min-backoff = 100 ms, max-backoff = 1 s }
      }
      """;

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
  private final Connection database = DriverManager.getConnection(url);
  private final String readJournal;
  private final Map<String, List<String>> written = new TreeMap<>();
  private final List<ActorRef<ProjectionBehavior.Command>> running = new ArrayList<>();

  public CartProjections(String readJournal) throws SQLException {
    this.readJournal = readJournal;
    try (PreparedStatement create =
        database.prepareStatement(
            "create table seen (n identity, cart varchar, event varchar, range_start int)")) {
      create.execute();
    }
  }

  /** Lets new incarnations of twelve carts write so many events each, in turns. */
  public void write(ActorSystem node, int each) {
    Map<String, Diary> carts = new TreeMap<>();
    IntStream.range(0, 12)
        .mapToObj(i -> "Cart|" + i * 7919)
        .forEach(id -> carts.put(id, new Diary(node, id)));
    for (int round = 0; round < each; round++) {
      carts.forEach(
          (id, cart) -> {
            List<String> events = written.computeIfAbsent(id, first -> new ArrayList<>());
            events.add("item " + events.size());
            cart.add(events.get(events.size() - 1));
          });
    }
    carts.values().forEach(Diary::stop);
  }

  public void start(ActorSystem node) {
    var system = Adapter.toTyped(node);
    TestStores.await(
        JdbcProjection.createTablesIfNotExists(this::session, system).toCompletableFuture());
    running.clear();
    for (Pair<Integer, Integer> range : EventSourcedProvider.sliceRanges(system, readJournal, 4)) {
      Projection<EventEnvelope<String>> projection =
          JdbcProjection.exactlyOnce(
              ProjectionId.of("carts", range.first() + "-" + range.second()),
              EventSourcedProvider.<String>eventsBySlices(
                  system, readJournal, "Cart", range.first(), range.second()),
              this::session,
              () -> new Copy(range.first()),
              system);
      running.add(Adapter.spawnAnonymous(node, ProjectionBehavior.create(projection)));
    }
  }

  public void stop(ActorSystem node) {
    TestProbe<Void> probe = TestProbe.create(Adapter.toTyped(node));
    running.forEach(projection -> projection.tell(ProjectionBehavior.stopMessage()));
    running.forEach(one -> probe.expectTerminated(one, Duration.ofSeconds(60)));
  }

  /** Waits for the last event of each cart; then all must be there, once and in order. */
  public void awaitAllWritten() throws Exception {
    Await.until("the projections have caught up", () -> hasLastEvents(seen("cart")));
    assertThat(seen("cart")).isEqualTo(written);
    assertThat(seen("range_start")).containsOnlyKeys("0", "256", "512", "768");
  }

  private boolean hasLastEvents(Map<String, List<String>> seen) {
    return written.entrySet().stream()
        .allMatch(
            cart ->
                seen.getOrDefault(cart.getKey(), List.of())
                    .contains(cart.getValue().get(cart.getValue().size() - 1)));
  }

  private Map<String, List<String>> seen(String by) throws SQLException {
    Map<String, List<String>> seen = new TreeMap<>();
    try (PreparedStatement select = database.prepareStatement("select * from seen order by n");
        ResultSet rows = select.executeQuery()) {
      while (rows.next()) {
        seen.computeIfAbsent(rows.getString(by), first -> new ArrayList<>())
            .add(rows.getString("event"));
      }
    }
    return seen;
  }

  @Override
  public void close() throws SQLException {
    database.close();
  }

  private static final class Copy extends JdbcHandler<EventEnvelope<String>, Session> {
    private final int rangeStart;

    Copy(int rangeStart) {
      this.rangeStart = rangeStart;
    }

    @Override
    public void process(Session session, EventEnvelope<String> envelope) throws SQLException {
      try (PreparedStatement insert =
          session.connection().prepareStatement("insert into seen values (default, ?, ?, ?)")) {
        insert.setString(1, envelope.persistenceId());
        insert.setString(2, envelope.event());
        insert.setInt(3, rangeStart);
        insert.execute();
      }
    }
  }

  private Session session() {
    try {
      Connection connection = DriverManager.getConnection(url);
      connection.setAutoCommit(false);
      return new Session(connection);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private record Session(Connection connection) implements JdbcSession {
    @Override
    public <R> R withConnection(Function<Connection, R> work) throws Exception {
      return work.apply(connection);
    }

    @Override
    public void commit() throws SQLException {
      connection.commit();
    }

    @Override
    public void rollback() throws SQLException {
      connection.rollback();
    }

    @Override
    public void close() throws SQLException {
      connection.close();
    }
  }
}
