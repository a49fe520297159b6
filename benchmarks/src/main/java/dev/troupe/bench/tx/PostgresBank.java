package dev.troupe.bench.tx;

import dev.troupe.bench.drive.FreePorts;
import dev.troupe.bench.launch.PostgresServers;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Two servers of PostgreSQL, each with one side. A client prepares at both and then commits at
 * both; it keeps no log of its decision, which a real coordinator would have to sync.
 */
final class PostgresBank implements Bank {
  private final List<Integer> ports = FreePorts.find(2);
  private final PostgresServers servers;

  PostgresBank(Path folder) throws IOException {
    servers = new PostgresServers(folder);
  }

  void start(int clients) throws Exception {
    servers.prepare();
    for (int side = 0; side < 2; side++) {
      // Under XaDatabase a client begins its next transfer before the last one has committed.
      String options =
          "-N %s -c max_prepared_transactions=%s".formatted(4 * clients + 10, 3 * clients);
      servers.create("side" + side);
      servers.start("side" + side, ports.get(side), options);
      try (Connection connection = connect(side);
          Statement sql = connection.createStatement()) {
        sql.execute("create table accounts (id int primary key, balance bigint)");
        sql.execute(
            "insert into accounts select id, 0 from generate_series(0, "
                + (ACCOUNTS - 1)
                + ") id; analyze");
      }
    }
  }

  String url(int side) {
    return servers.url(ports.get(side));
  }

  private Connection connect(int side) throws SQLException {
    return DriverManager.getConnection(url(side) + "&preferQueryMode=simple");
  }

  @Override
  public Teller teller(int number) throws SQLException {
    Statement first = connect(0).createStatement();
    Statement second = connect(1).createStatement();
    String name = " 'teller" + number + "'";
    return new Teller() {
      @Override
      public void transfer(int from, int to) throws SQLException {
        first.execute(
            "begin; update accounts set balance = balance - 1 where id = "
                + from
                + "; prepare transaction"
                + name);
        second.execute(
            "begin; update accounts set balance = balance + 1 where id = "
                + to
                + "; prepare transaction"
                + name);
        first.execute("commit prepared" + name);
        second.execute("commit prepared" + name);
      }

      @Override
      public void close() throws SQLException {
        first.getConnection().close();
        second.getConnection().close();
      }
    };
  }

  @Override
  public long total(int side) throws SQLException {
    try (Connection connection = connect(side);
        ResultSet sum =
            connection.createStatement().executeQuery("select sum(balance) from accounts")) {
      sum.next();
      return sum.getLong(1);
    }
  }

  @Override
  public List<ProcessHandle> processes() {
    return servers.processes();
  }

  /** A second time does no harm. */
  void close() {
    servers.close();
  }
}
