package dev.troupe.aurora.postgres;

import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.port.Ports;
import dev.troupe.aurora.session.MemoryAurora;
import dev.troupe.aurora.tokens.Tokens;
import dev.troupe.net.users.Users;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/** Gives a test class a database in memory, its port, and a connection of pgjdbc. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OnePort {
  MemoryAurora aurora;
  PostgresPort port;
  Connection db;

  @BeforeAll
  void start() throws Exception {
    aurora = MemoryAurora.start("");
    port =
        new PostgresPort(
            PortState.of(aurora.client(), new Users(), Ports.settings(""), () -> true), 0);
    db = PostgresPortTest.connect(port, "db");
  }

  @AfterAll
  void stop() throws SQLException {
    db.close();
    port.close();
    aurora.close();
  }

  /** Runs a script as Hrana would, or as an import or an earlier release has left its tables. */
  List<Object> inPlainSqlite(String script) {
    return behind("", script);
  }

  /** Passes the port, and puts a comment before each statement. */
  List<Object> behind(String comment, String script) {
    List<Object> values = new ArrayList<>();
    try (SqlSession session = aurora.client().session()) {
      for (Tokens in = new Tokens(script); in.hasStatement(); ) {
        session
            .execute(comment + in.takeStatement())
            .toCompletableFuture()
            .join()
            .rows()
            .forEach(values::addAll);
      }
    }
    return values;
  }

  /** Sends the arguments without types, and gives the values of all rows. */
  List<Object> run(String sql, Object... arguments) throws SQLException {
    List<Object> values = new ArrayList<>();
    try (PreparedStatement statement = db.prepareStatement(sql)) {
      for (int i = 0; i < arguments.length; i++) {
        statement.setObject(i + 1, arguments[i], Types.OTHER);
      }
      ResultSet rows = statement.execute() ? statement.getResultSet() : null;
      while (rows != null && rows.next()) {
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
          values.add(rows.getObject(i));
        }
      }
    }
    return values;
  }
}
