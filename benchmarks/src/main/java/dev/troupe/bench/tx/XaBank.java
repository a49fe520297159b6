package dev.troupe.bench.tx;

import dev.troupe.tx.ResourceParticipant;
import dev.troupe.tx.Site;
import dev.troupe.tx.Transaction;
import dev.troupe.tx.Transactions;
import dev.troupe.tx.XaDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.sql.XADataSource;
import org.apache.pekko.actor.typed.Props;
import org.postgresql.xa.PGXADataSource;

/** The two servers of PostgreSQL as {@link XaDatabase}s, under a coordinator on a local journal. */
final class XaBank implements Bank {
  private final PostgresBank postgres;
  private final Site coordinator;
  private final Transactions transactions;
  private final List<XaDatabase> sides = new ArrayList<>();

  XaBank(Applications all, PostgresBank postgres) {
    Applications.Single one = all.single();
    this.postgres = postgres;
    this.coordinator = one.setup().coordinator();
    this.transactions = Transactions.connect(one.system(), one.setup());
    ExecutorService threads = Executors.newCachedThreadPool();
    one.system().classicSystem().registerOnTermination(threads::shutdown);
    for (int side = 0; side < 2; side++) {
      Site site = one.site("side" + side);
      sides.add(new XaDatabase(site, source(postgres, side), threads));
      one.system()
          .systemActorOf(
              ResourceParticipant.create(one.setup(), site, sides.get(side)),
              site.name(),
              Props.empty());
    }
  }

  static XADataSource source(PostgresBank postgres, int side) {
    PGXADataSource source = new PGXADataSource();
    source.setURL(postgres.url(side));
    return source;
  }

  /** The one statement of a side, for both transaction managers. */
  static int add(Connection connection, int account, long amount) throws SQLException {
    try (PreparedStatement update =
        connection.prepareStatement("update accounts set balance = balance + ? where id = ?")) {
      update.setLong(1, amount);
      update.setInt(2, account);
      return update.executeUpdate();
    }
  }

  @Override
  public Teller teller(int number) {
    return (from, to) ->
        transactions
            .run(tx -> change(tx, 0, from, -1).thenCompose(done -> change(tx, 1, to, 1)))
            .toCompletableFuture()
            .join();
  }

  private CompletionStage<Integer> change(Transaction tx, int side, int account, long amount) {
    return sides.get(side).execute(tx, connection -> add(connection, account, amount));
  }

  /** The databases commit a moment after the client has its answer. */
  @Override
  public long total(int side) throws SQLException {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    while (!transactions.inDoubt(coordinator).toCompletableFuture().join().isEmpty()) {
      if (System.nanoTime() - deadline > 0) {
        throw new SQLException("the databases have not committed within a minute");
      }
    }
    return postgres.total(side);
  }

  @Override
  public List<ProcessHandle> processes() {
    return postgres.processes();
  }
}
