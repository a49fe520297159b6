package dev.troupe.bench.tx;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.Stints;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** The library actors-2pc takes turns with its peers. No server and no data stay behind. */
public record LibraryBench(
    Path folder, int clients, int runs, Duration time, Duration warmUp, Consumer<String> progress) {
  private static final List<Integer> ACCOUNTS = List.of(Bank.ACCOUNTS, 5);
  private static final String LOCAL = "tables, local";
  private static final String GROUP = "tables, group";
  private static final String DIRECT = "tables, group, direct";
  private static final String ENTITIES = "entities";
  private static final String NO_FEED = "entities, no feed";
  private static final String POSTGRES = "postgresql";
  private static final String XA = "XaDatabase";
  private static final String NARAYANA = "narayana";
  private static final String BARE = "no coordinator";

  /** Adds banks by name, in the order of their turns. */
  private interface Banks {
    void open(Applications applications, PostgresBank postgres, Map<String, Bank> banks)
        throws Exception;
  }

  /** Tables on a local journal and on a group, beside PostgreSQL. */
  public Stints tables() throws Exception {
    return measure(
        "tables",
        new Stints(LOCAL, POSTGRES).and(GROUP, POSTGRES).and(DIRECT, POSTGRES),
        (applications, postgres, banks) -> {
          banks.put(LOCAL, TableBank.onLocalJournal(applications));
          banks.put(GROUP, TableBank.onGroup(applications, false));
          banks.put(DIRECT, TableBank.onGroup(applications, true));
          banks.put(POSTGRES, postgres);
        });
  }

  /** Sharded entities beside PostgreSQL, and beside entities that keep no feed. */
  public Stints entities() throws Exception {
    return measure(
        "entities",
        new Stints(ENTITIES, POSTGRES).and(ENTITIES, NO_FEED),
        (applications, postgres, banks) -> {
          banks.put(ENTITIES, EntityBank.onGroup(applications, ""));
          banks.put(NO_FEED, EntityBank.onGroup(applications, "troupe.tx.feed.keep = 0"));
          banks.put(POSTGRES, postgres);
        });
  }

  /** Two databases under our coordinator, under Narayana, and under none. */
  public Stints databases() throws Exception {
    return measure(
        "xa",
        new Stints(XA, NARAYANA).and(BARE, NARAYANA),
        (applications, postgres, banks) -> {
          banks.put(XA, new XaBank(applications, postgres));
          banks.put(NARAYANA, new NarayanaBank(folder.resolve("narayana"), postgres));
          banks.put(BARE, postgres);
        });
  }

  private Stints measure(String part, Stints stints, Banks opening) throws Exception {
    // Members that start and stop would bury the progress under their logs.
    ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.ERROR);
    Folders.empty(folder);
    PostgresBank postgres = new PostgresBank(folder.resolve("postgresql"));
    AtExit servers = AtExit.of(postgres::close);
    try (servers;
        Applications applications = new Applications(folder)) {
      progress.accept(part + ": starting");
      postgres.start(clients);
      Map<String, Bank> banks = new LinkedHashMap<>();
      opening.open(applications, postgres, banks);
      progress.accept(part + ": warming up");
      for (Bank bank : banks.values()) {
        // The others share this JVM's compiler, and PostgreSQL has none.
        Duration share = bank.equals(postgres) ? time : warmUp.dividedBy(banks.size() - 1);
        new Transfers(clients, Bank.ACCOUNTS, share).measure(bank);
      }
      for (int run = 1; run <= runs; run++) {
        progress.accept(part + ": run " + run + " of " + runs);
        takeTurns(banks, stints);
      }
      return stints;
    } finally {
      Folders.delete(folder);
    }
  }

  private void takeTurns(Map<String, Bank> banks, Stints stints) throws Exception {
    for (int i = 0; i < ACCOUNTS.size(); i++) {
      Transfers load = new Transfers(clients, ACCOUNTS.get(i), time);
      for (Map.Entry<String, Bank> bank : banks.entrySet()) {
        Stint turn = load.measure(bank.getValue());
        stints.add(TxBench.TRANSFERS.get(i), bank.getKey(), turn);
        progress.accept(
            "  %s, %s: %s/s"
                .formatted(
                    TxBench.TRANSFERS.get(i).name(), bank.getKey(), Math.round(turn.perSecond())));
      }
    }
  }
}
