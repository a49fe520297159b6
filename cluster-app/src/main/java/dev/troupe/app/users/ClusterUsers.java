package dev.troupe.app.users;

import dev.troupe.app.users.UserProtocol.ChangeUsers;
import dev.troupe.app.users.UserProtocol.GroupExists;
import dev.troupe.app.users.UserProtocol.ListUsers;
import dev.troupe.journal.TroupeJournal;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a node's actor for the users, and reads and changes the list through it. */
@InternalApi
public final class ClusterUsers {
  /** Why a node serves no client, and the remedy. */
  public static final String UNKNOWN =
      "no client is served until this node has the list of users; start a majority of the voters, and check that it reaches their cluster ports";

  /** An ordinary start finds the other nodes within this time. */
  public static final Duration USUAL_WAIT = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(ClusterUsers.class);
  private static final Duration LIST_LIMIT = Duration.ofSeconds(10);

  /**
   * All nodes of the cluster.
   *
   * @param present by name, the addresses of those that can take a change
   * @param missing the others, with the reasons
   */
  public record Nodes(SortedMap<String, String> present, List<String> missing) {}

  /**
   * The result of a change.
   *
   * @param users the names of those that it has added or changed
   * @param missing the nodes that may not have it yet, with the reasons
   */
  public record Changed(List<String> users, boolean first, List<String> missing) {}

  /** Too few nodes have answered. */
  public static final class TooFewNodes extends RuntimeException {
    private static final long serialVersionUID = 1;

    TooFewNodes(String why) {
      super(why);
    }

    static TooFewNodes noMajority(String effect) {
      return new TooFewNodes(
          "the users need a majority of the voters; see `troupe status`" + effect);
    }
  }

  private final ActorSystem<?> system;
  private final ActorRef<UserProtocol> actor;
  private final SeedFile seedFile;

  private ClusterUsers(ActorSystem<?> system, SeedFile seedFile, ActorRef<UserProtocol> actor) {
    this.system = system;
    this.seedFile = seedFile;
    this.actor = actor;
  }

  /** Call it before any port opens, and before the node speaks to another one. */
  public static ClusterUsers start(ActorSystem<?> system, UserHost host, Path data)
      throws IOException {
    SeedFile seedFile = SeedFile.read(system.settings().config().getString(SeedFile.SETTING));
    UserList seed = seedFile.list();
    TroupeJournal.get(system); // a damaged one ends the start, rather than the actor
    PortUsers ports = new PortUsers(Users.get(system), data);
    UserSetup setup =
        new UserSetup(
            host,
            new UserNetwork(system)::send,
            list -> {
              ports.publish(list);
              list.ifPresent(seedFile::follow);
            },
            new SecureRandom(),
            seed,
            ports.hasHadUsers() || (host.votes() && seed.hasHadUsers()),
            "troupe.journal",
            "troupe.snapshot-store");
    if (setup.expectsGroup() && host.votes()) {
      // A new node that has found no other one running must close before this one sends it data.
      host.peers().stream()
          .filter(peer -> !peer.equals(host.self()))
          .forEach(peer -> setup.send(peer, new GroupExists(true)));
    }
    system
        .scheduler()
        .scheduleOnce(USUAL_WAIT, () -> warnIfUnknown(system), system.executionContext());
    return new ClusterUsers(
        system,
        seedFile,
        system.systemActorOf(
            Behaviors.supervise(UserDiscovery.create(setup)).onFailure(SupervisorStrategy.resume()),
            UserNetwork.ACTOR,
            DispatcherSelector.blocking()));
  }

  /** A scheduler that stops runs its tasks early. */
  private static void warnIfUnknown(ActorSystem<?> system) {
    if (!Users.get(system).areKnown() && system.uptime() >= USUAL_WAIT.toSeconds()) {
      LOG.warn(UNKNOWN);
    }
  }

  /** All users, with every acknowledged change. Fails with {@link TooFewNodes}. */
  public CompletionStage<List<User>> list() {
    return read().thenApply(UserList::users);
  }

  /**
   * The same, with what a backup or a restore needs.
   *
   * @param authority the node's {@code tls.ca}
   */
  public CompletionStage<LiveUsers> live(Optional<Path> authority) {
    long made = seedFile.made(authority).getEpochSecond();
    return read().thenApply(it -> new LiveUsers(it.id(), it.state(), it.isSeed() ? made : 0));
  }

  private CompletionStage<UserList> read() {
    CompletableFuture<UserList> result = new CompletableFuture<>();
    actor.tell(new ListUsers(result));
    Runnable giveUp = () -> result.completeExceptionally(TooFewNodes.noMajority(""));
    system.scheduler().scheduleOnce(LIST_LIMIT, giveUp, system.executionContext());
    return result;
  }

  /**
   * Carries out the JSON of a {@link UserChange}. Fails with {@link TooFewNodes}, or with an {@link
   * IllegalStateException} if the list does not allow it.
   *
   * @param notUpgraded the voters that may not know all kinds of changes, with the reasons
   * @param by who asks, for the log
   */
  public CompletionStage<Changed> change(
      String json, Nodes nodes, List<String> notUpgraded, String by) {
    UserChange change = UserJson.read(json, UserChange.class);
    List<String> names = change.users().stream().map(User::name).toList();
    LOG.info("{} asks to change users: {} {}", by, change.kind(), names);
    if (change.kind() == UserChange.Kind.REPLACE && !notUpgraded.isEmpty()) {
      throw new TooFewNodes(
          "the backup knows of access that was withdrawn, and ending it needs every voter, but "
              + String.join(", ", notUpgraded)
              + "; the users are unchanged");
    } else if (change.kind() == UserChange.Kind.RESTORE && change.basis() == 0) {
      return read()
          .thenAccept(list -> requireOnlyNew(list, change))
          .thenCompose(checked -> commit(change, nodes));
    }
    return commit(change, nodes);
  }

  /** The command of release 60466c04 sends all users of its backup. */
  private static void requireOnlyNew(UserList list, UserChange change) {
    UserState saved = new UserState(change.users(), change.ofBackup());
    for (RestoreRules.Step step : RestoreRules.decide(list.state(), saved)) {
      if (step.live().isEmpty() && step.verdict() != RestoreRules.Verdict.ADD) {
        throw new IllegalStateException(
            step.name() + " may have been removed; restore with the nodes' version of troupe");
      }
    }
  }

  private CompletionStage<Changed> commit(UserChange change, Nodes nodes) {
    CompletableFuture<Changed> result = new CompletableFuture<>();
    actor.tell(new ChangeUsers(change, nodes, result));
    return result;
  }
}
