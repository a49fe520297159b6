package dev.troupe.tx.node;

import dev.troupe.cluster.Once;
import dev.troupe.tx.Resource;
import dev.troupe.tx.ResourceParticipant;
import dev.troupe.tx.Site;
import dev.troupe.tx.Transactions;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.XaDatabase;
import dev.troupe.tx.site.DatabaseThreads;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.sql.XADataSource;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;

/** The client of one process, and the participants for its resources. */
public final class LocalSites {
  private static final Duration STOP = Duration.ofSeconds(2);

  /** It fits a site's name, with a '_' and 23 characters for the process. */
  private static final Pattern RESOURCE_NAME = Pattern.compile("[A-Za-z0-9-]{1,24}");

  private final ActorSystem<?> system;
  private final TxSetup setup;
  private final Supplier<Transactions> client;
  private final Set<Site> resources = ConcurrentHashMap.newKeySet();

  /**
   * @param atStop is given, at the client's first use, what has to begin when the process stops
   */
  public LocalSites(
      ActorSystem<?> system,
      TxSetup setup,
      Supplier<Transactions> connect,
      Consumer<Supplier<CompletableFuture<?>>> atStop) {
    this.system = system;
    this.setup = setup;
    this.client =
        new Once<>(
            () -> {
              Transactions connected = connect.get();
              atStop.accept(() -> stop(connected));
              return connected;
            });
  }

  /** NAME_PROCESS, since two participants of one name would answer for each other. */
  public static String siteName(String resource, String process) {
    if (!RESOURCE_NAME.matcher(resource).matches()) {
      throw new IllegalArgumentException(
          "a resource has a name of 1 to 24 letters, digits and '-', unlike '" + resource + "'");
    }
    return resource + "_" + process;
  }

  public static IllegalStateException startedBefore(Site site) {
    return new IllegalStateException(site.name() + " was started on this node before");
  }

  public Transactions transactions() {
    return client.get();
  }

  public void start(Site site, Resource resource) {
    if (!resources.add(site)) {
      throw startedBefore(site);
    }
    var unused = client.get(); // by which the stop asks the participant
    system.systemActorOf(
        ResourceParticipant.create(setup, site, resource), Site.actor(site.name()), Props.empty());
  }

  public XaDatabase startDatabase(String name, Site site, XADataSource source) {
    ExecutorService threads =
        DatabaseThreads.create("tx-" + name, setup.settings().maxTransactions());
    system.classicSystem().registerOnTermination(threads::shutdown);
    XaDatabase database = new XaDatabase(site, source, threads);
    start(site, database);
    return database;
  }

  /** What is prepared here when the process stops would keep its locks until it is back. */
  private CompletableFuture<?> stop(Transactions connected) {
    CompletableFuture<?> ended = connected.stop();
    for (Site site : resources) {
      ended = ended.thenCompose(before -> nothingInDoubt(connected, site));
    }
    return ended
        .handle((any, failure) -> true)
        .completeOnTimeout(false, STOP.toMillis(), TimeUnit.MILLISECONDS);
  }

  private static CompletableFuture<Void> nothingInDoubt(Transactions connected, Site site) {
    return connected
        .inDoubt(site)
        .toCompletableFuture()
        .thenComposeAsync(
            left ->
                left.isEmpty()
                    ? CompletableFuture.completedFuture(null)
                    : nothingInDoubt(connected, site),
            CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS));
  }
}
