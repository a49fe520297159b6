package com.example.booking;

import dev.troupe.tx.Feed;
import dev.troupe.tx.FeedEntry;
import dev.troupe.tx.FeedSourceProvider;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.projection.Projection;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.jdbc.JdbcSession;
import org.apache.pekko.projection.jdbc.javadsl.JdbcHandler;
import org.apache.pekko.projection.jdbc.javadsl.JdbcProjection;

/** Keeps a table in PostgreSQL with each seat's customer, and with the number of its changes. */
final class SeatPlan extends JdbcHandler<FeedEntry<Seat>, SeatPlan.Session> {
  private static final String CREATE =
      "create table if not exists seats (seat text primary key, customer text, changes int)";
  private static final String UPDATE =
      """
      insert into seats values (?, ?, 1) on conflict (seat)
      do update set customer = excluded.customer, changes = seats.changes + 1""";

  /** Every node calls this at its start, and one of them runs the projection. */
  static void start(ActorSystem<?> system, Feed<Seat> feed, String url) {
    createTables(system, url);
    Projection<FeedEntry<Seat>> projection =
        JdbcProjection.exactlyOnce(
            ProjectionId.of("seat-plan", "all"),
            new FeedSourceProvider<>(feed),
            () -> Session.open(url),
            SeatPlan::new,
            system);
    ClusterSingleton.get(system)
        .init(
            SingletonActor.of(ProjectionBehavior.create(projection), "seat-plan")
                .withStopMessage(ProjectionBehavior.stopMessage()));
  }

  private static void createTables(ActorSystem<?> system, String url) {
    try (Connection connection = DriverManager.getConnection(url);
        Statement sql = connection.createStatement()) {
      // Nodes that start together would otherwise make the same tables at once.
      sql.execute("select pg_advisory_lock(hashtext('seat-plan'))");
      sql.execute(CREATE);
      JdbcProjection.createTablesIfNotExists(() -> Session.open(url), system)
          .toCompletableFuture()
          .join();
    } catch (SQLException e) {
      throw new IllegalStateException("the seat plan's database cannot be used", e);
    }
  }

  /** The row and the projection's offset commit together, so each change counts once. */
  @Override
  public void process(Session session, FeedEntry<Seat> change) throws SQLException {
    try (PreparedStatement update = session.connection().prepareStatement(UPDATE)) {
      update.setString(1, change.id());
      update.setString(2, change.state().map(Seat::customer).orElse(null));
      update.executeUpdate();
    }
  }

  /** One transaction of the database. A busy application takes its connection from a pool. */
  record Session(Connection connection) implements JdbcSession {
    static Session open(String url) {
      try {
        Connection connection = DriverManager.getConnection(url);
        connection.setAutoCommit(false);
        return new Session(connection);
      } catch (SQLException e) {
        throw new IllegalStateException("the seat plan's database cannot be used", e);
      }
    }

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
