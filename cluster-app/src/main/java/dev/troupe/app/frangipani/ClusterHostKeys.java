package dev.troupe.app.frangipani;

import dev.troupe.app.disk.Disk;
import dev.troupe.app.frangipani.HostKeyKeeper.Ask;
import dev.troupe.app.frangipani.HostKeyKeeper.Command;
import dev.troupe.app.frangipani.HostKeyKeeper.Keys;
import dev.troupe.app.frangipani.HostKeyKeeper.Message;
import dev.troupe.app.frangipani.HostKeyKeeper.Restore;
import dev.troupe.app.frangipani.HostKeyKeeper.Restored;
import dev.troupe.app.frangipani.HostKeyKeeper.Told;
import dev.troupe.app.gfs.GfsService;
import dev.troupe.app.node.NodeContext;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.Masters;
import dev.troupe.frangipani.FrangipaniSettings;
import dev.troupe.frangipani.lock.LockSettings;
import dev.troupe.frangipani.sftp.HostKeyFolder;
import dev.troupe.frangipani.sftp.SharedHostKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link HostKeyKeeper} beside the other masters, and asks it. The keys go over Pekko's
 * remoting, which has mutual TLS beyond loopback: the data lane is open to the file system's users.
 */
final class ClusterHostKeys implements SharedHostKeys {
  /** On each node. It passes a question on if the keeper runs there. */
  private static final String RELAY = HostKeyKeeper.NAME + "-relay";

  private static final Duration ATTEMPT = Duration.ofSeconds(1);
  private static final int ATTEMPTS = 15;

  private final ActorSystem<?> system;
  private final AtomicReference<ActorRef<Command>> keeper = new AtomicReference<>();
  private final List<String> actors;
  private volatile Optional<HostKeyFolder> folder = Optional.empty();
  private volatile boolean closed;

  ClusterHostKeys(NodeContext node) {
    system = node.system();
    hideFromOtherAccounts("troupe.journal.dir");
    hideFromOtherAccounts("troupe.raft.snapshot-dir");
    system.systemActorOf(Behaviors.receiveMessage(this::relay), RELAY, Props.empty());
    actors = node.masters().host(GfsService.NAME, HostKeyKeeper.NAME, this::beginKeeper);
  }

  /** The masters' journal is in these folders, and an account may be a user of the SFTP port. */
  private void hideFromOtherAccounts(String setting) {
    Path folder = Path.of(system.settings().config().getString(setting));
    try {
      Set<PosixFilePermission> mode = Files.getPosixFilePermissions(Disk.createFolders(folder));
      if (mode.removeIf(permission -> permission.name().startsWith("OTHERS"))) {
        Files.setPosixFilePermissions(folder, mode);
      }
    } catch (IOException | UnsupportedOperationException e) {
      LoggerFactory.getLogger(ClusterHostKeys.class)
          .warn("other accounts may read the SFTP host keys in {}: {}", folder, e.toString());
    }
  }

  private Behavior<?> beginKeeper(Masters.Run run) {
    LockSettings settings = FrangipaniSettings.of(system.settings().config()).lock();
    return HostKeyKeeper.create(
        settings.journalPlugin(),
        settings.snapshotPlugin(),
        started -> {
          keeper.set(started);
          run.atEnd(() -> keeper.compareAndSet(started, null));
        });
  }

  private Behavior<Message> relay(Message message) {
    if (message instanceof Restored restored) {
      system.dispatchers().lookup(DispatcherSelector.blocking()).execute(() -> take(restored));
    } else {
      Optional.ofNullable(keeper.get()).ifPresent(here -> here.tell((Command) message));
    }
    return Behaviors.same();
  }

  /** From now on, a restore at another node reaches this node's port. */
  void keepUpToDate(HostKeyFolder ofPort) {
    folder = Optional.of(ofPort);
  }

  private void take(Restored restored) {
    try {
      if (folder.isPresent()) {
        folder.get().replace(restored.first().text(), restored.chosen().text());
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(ClusterHostKeys.class)
          .warn("cannot take the restored SFTP host keys: {}", e.toString());
    }
  }

  /** Offers the keeper a backup's keys, and tells all nodes what it has chosen. */
  Restored restore(String keys, boolean replace) throws IOException {
    Restored restored = askKeeper(replyTo -> new Restore(new Keys(keys), replace, replyTo));
    Cluster.get(system).state().getMembers().forEach(member -> relayOf(member).tell(restored));
    return restored;
  }

  private ActorRef<Message> relayOf(Member member) {
    return ActorRefResolver.get(system).resolveActorRef(member.address() + "/system/" + RELAY);
  }

  @Override
  public String agreeOn(Supplier<String> proposal) throws IOException {
    Optional<Keys> chosen = ask(Optional.empty());
    if (chosen.isEmpty()) {
      chosen = ask(Optional.of(new Keys(proposal.get())));
    }
    return chosen.orElseThrow().text();
  }

  private Optional<Keys> ask(Optional<Keys> proposal) throws IOException {
    return this.<Told>askKeeper(replyTo -> new Ask(proposal, replyTo)).chosen();
  }

  private <R> R askKeeper(Function<ActorRef<R>, Command> question) throws IOException {
    for (int attempt = 0; attempt < ATTEMPTS && !closed; attempt++) {
      CompletableFuture<Optional<R>> first = new CompletableFuture<>();
      for (Member member : Cluster.get(system).state().getMembers()) {
        if (member.hasRole(GfsService.NAME) && !member.hasRole(Directory.NO_VOTE)) {
          AskPattern.<Message, R>ask(relayOf(member), question::apply, ATTEMPT, system.scheduler())
              .thenAccept(told -> first.complete(Optional.of(told)));
        }
      }
      Optional<R> answer =
          first
              .completeOnTimeout(Optional.empty(), ATTEMPT.toMillis(), TimeUnit.MILLISECONDS)
              .join();
      if (answer.isPresent()) {
        return answer.get();
      }
    }
    throw new IOException(
        "the masters' node, which keeps the cluster's SFTP host keys, does not answer");
  }

  List<String> actors() {
    return actors;
  }

  /** Ends a wait for the keeper, which would hold up the node's end. */
  void close() {
    closed = true;
  }
}
