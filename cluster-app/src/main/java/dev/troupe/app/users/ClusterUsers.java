package dev.troupe.app.users;

import com.typesafe.config.Config;
import dev.troupe.app.users.UserProtocol.ChangeUsers;
import dev.troupe.app.users.UserProtocol.GroupExists;
import dev.troupe.app.users.UserProtocol.ListUsers;
import dev.troupe.journal.TroupeJournal;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.net.audit.Origin;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a node's actor for the users, and reads and changes the list through it. */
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
   * @param notes what else the administrator should know
   */
  public record Changed(
      List<String> users, boolean first, List<String> missing, List<String> notes) {
    Changed(List<String> users, boolean first, List<String> missing) {
      this(users, first, missing, List.of());
    }

    Changed with(List<String> others) {
      return new Changed(users, first, missing, others);
    }
  }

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
    Config config = system.settings().config();
    String notes = config.getString(SeedFile.FOLDER_SETTING);
    if (notes.isEmpty() && !host.votes()) { // it founds no group, so its note may go with its data
      notes = data.toString();
    }
    SeedFile seedFile = SeedFile.read(config.getString(SeedFile.SETTING), notes, data);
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
    return read("").thenApply(UserList::users);
  }

  /**
   * The same, with what a backup or a restore needs.
   *
   * @param authority the node's {@code tls.ca}
   */
  public CompletionStage<LiveUsers> live(Optional<Path> authority) {
    long made = seedFile.made(authority).getEpochSecond();
    return read("").thenApply(it -> new LiveUsers(it.id(), it.state(), it.isSeed() ? made : 0));
  }

  private CompletionStage<UserList> read(String effect) {
    CompletableFuture<UserList> result = new CompletableFuture<>();
    actor.tell(new ListUsers(result));
    Runnable giveUp = () -> result.completeExceptionally(TooFewNodes.noMajority(""));
    system.scheduler().scheduleOnce(LIST_LIMIT, giveUp, system.executionContext());
    return result.exceptionally(
        failure -> {
          throw new TooFewNodes(failure.getMessage() + effect);
        });
  }

  /**
   * Carries out the JSON of a {@link UserChange}. Fails with {@link TooFewNodes}, or with an {@link
   * IllegalStateException} if the list does not allow it.
   *
   * @param id of an earlier user, whom an added one is to continue
   */
  public CompletionStage<Changed> change(String json, Optional<String> id, Nodes nodes, Origin by) {
    UserChange change = UserJson.read(json, UserChange.class);
    List<String> names = change.users().stream().map(User::name).toList();
    String who = by.user().isEmpty() ? "the node's account" : by.user();
    LOG.info("{} asks to change users: {} {}", who, change.kind(), names);
    if (change.kind() != UserChange.Kind.ADD && !change.kind().isOfRestore()) {
      return commit(change, nodes, by);
    }
    return read(UserChanger.UNCHANGED)
        .thenCompose(
            list ->
                commit(IdRules.withIds(list, change, id, new SecureRandom().nextInt()), nodes, by));
  }

  private CompletionStage<Changed> commit(UserChange change, Nodes nodes, Origin by) {
    CompletableFuture<Changed> result = new CompletableFuture<>();
    actor.tell(new ChangeUsers(change, nodes, result));
    return result
        .whenCompleteAsync(
            (changed, failure) -> record(change, by, failure),
            system.dispatchers().lookup(DispatcherSelector.blocking()))
        .thenApply(changed -> changed.with(notes(change)));
  }

  private List<String> notes(UserChange change) {
    if (change.kind() != UserChange.Kind.ADD && !change.kind().isOfRestore()) {
      return seedFile.warning().stream().toList();
    }
    return change.users().stream()
        .filter(user -> change.kind() == UserChange.Kind.ADD && !user.tag().isEmpty())
        .map(
            user ->
                "an earlier user may have had the name %s, so this one has the id %s, and none of that user's jobs; ACLs must name it as sasl:%<s"
                    .formatted(user.name(), user.id()))
        .toList();
  }

  private void record(UserChange change, Origin by, Throwable failure) {
    if (failure == null || String.valueOf(failure.getMessage()).endsWith(UserChanger.IN_DOUBT)) {
      for (User user : change.users()) {
        AuditEvent event = UserAudit.event(change.kind(), user, by);
        Audit.get(system)
            .record(failure == null ? event : event.with(AuditEvent.OUTCOME, AuditEvent.UNKNOWN));
      }
    }
  }
}
