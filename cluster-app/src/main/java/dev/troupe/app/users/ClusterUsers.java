package dev.troupe.app.users;

import dev.troupe.app.users.UserReplica.Copy;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a node's replica, and reads and changes the list at a majority. Both of those block. */
@InternalApi
public final class ClusterUsers {
  /** Why a node serves no client, and the remedy. */
  public static final String UNKNOWN =
      "clients wait until this node has the list of users; start a majority of the voters, and check that it reaches their cluster ports";

  /** An ordinary start finds the other nodes within this time. */
  public static final Duration USUAL_WAIT = Duration.ofSeconds(30);

  private static final String SEED_FILE = "troupe.users.seed-file";

  /** What the replica needs of its node. Other nodes are named by their addresses. */
  public interface Node {
    /** Its folder. */
    Path data();

    /** Whether the first user may have been added without this node. */
    boolean mayHaveBeenLeftOut();

    /** Whether its clients wait until it has heard of the users. */
    boolean mustWait();

    /** The cluster's first voters if this node is one of them; otherwise none. */
    Set<String> founders();

    /** The nodes with which it compares its list. */
    Set<String> peers();

    /** The nodes that it asks for its first list. */
    Set<String> informants();
  }

  /** A node of the cluster, dead or alive. */
  public record Member(String name, String address, boolean votes) {}

  /**
   * The result of a change.
   *
   * @param users the names of those that it has changed
   * @param missing the nodes that do not have it yet, with the reasons
   */
  public record Changed(List<String> users, boolean first, List<String> missing) {}

  /** Too few nodes have answered. */
  public static final class TooFewNodes extends RuntimeException {
    private static final long serialVersionUID = 1;

    TooFewNodes(String why) {
      super(why);
    }
  }

  /** The answers to one message to several nodes. */
  private record Round(
      List<UserList> lists, List<Member> answered, long voters, List<String> missing) {
    UserList list() {
      return lists.stream().reduce(UserList.EMPTY, UserList::merge);
    }
  }

  private final Replicas replicas;

  private ClusterUsers(Replicas replicas) {
    this.replicas = replicas;
  }

  /** Fills the system's {@link Users} from the disk, so call it before any port opens. */
  public static ClusterUsers start(ActorSystem<?> system, Node node) throws IOException {
    UserFiles files = new UserFiles(node.data());
    UserList stored = files.read();
    boolean known =
        node.founders().size() == 1
            || (!files.isUnknown() && (stored.demandsLogin() || !node.mayHaveBeenLeftOut()));
    String seed = system.settings().config().getString(SEED_FILE);
    UserList list =
        seed.isEmpty() ? stored : stored.merge(UserFiles.read(Path.of(seed), "; see " + SEED_FILE));
    boolean waits = !known && (files.hasHadUsers() || node.mustWait());
    if (waits) {
      LoggerFactory.getLogger(ClusterUsers.class)
          .info("clients wait until another node has told this one of the users");
      system
          .scheduler()
          .scheduleOnce(USUAL_WAIT, () -> warnIfUnknown(system), system.executionContext());
    }
    LocalUsers local = new LocalUsers(files, Users.get(system), list, known, waits);
    Replicas replicas = new Replicas(system);
    system.systemActorOf(
        UserReplica.create(local, node, replicas), UserReplica.NAME, DispatcherSelector.blocking());
    return new ClusterUsers(replicas);
  }

  private static void warnIfUnknown(ActorSystem<?> system) {
    Users users = Users.get(system);
    if (!users.areKnown()) {
      Logger log = LoggerFactory.getLogger(ClusterUsers.class);
      log.warn(UNKNOWN);
      var unused = users.whenKnown().thenRun(() -> log.info("this node has the list of users now"));
    }
  }

  /**
   * All users, with every acknowledged change.
   *
   * @throws TooFewNodes without a majority
   */
  public List<User> list(List<Member> nodes) {
    Round read = ask(nodes, replicas::read);
    requireMajority(nodes, read, "");
    return read.list().users();
  }

  /**
   * Carries out the JSON of a {@link UserChange}.
   *
   * @param by who asks, for the log
   * @throws IllegalStateException if the list does not allow it
   * @throws TooFewNodes if too few nodes answer
   */
  public synchronized Changed change(String json, List<Member> nodes, String by) {
    UserChange change = UserList.read(json, UserChange.class);
    Round read = ask(nodes, replicas::read);
    requireMajority(nodes, read, "; nothing was changed");
    UserList written = UserRules.decide(read.list(), change);
    UserList next = read.list().merge(written);
    boolean first = next.demandsLogin() && !read.list().demandsLogin();
    if (first) {
      requireAll(read);
      requireAll(ask(nodes, address -> replicas.exchange(address, Copy.NOTHING, true)));
    }
    List<String> names = written.entries().stream().map(UserList.Entry::name).toList();
    LoggerFactory.getLogger(ClusterUsers.class)
        .info("{} changes users: {} {}", by, change.kind(), names);
    Copy copy = new Copy(next.text(), true, "");
    Round write = ask(read.answered(), address -> replicas.exchange(address, copy, false));
    requireMajority(nodes, write, "; the change may still take effect");
    write.lists().forEach(former -> UserRules.requireNoRace(read.list(), written, former));
    List<String> missing = new ArrayList<>(read.missing());
    missing.addAll(write.missing());
    return new Changed(names, first, missing);
  }

  private static Round ask(List<Member> nodes, Function<String, CompletionStage<Copy>> question) {
    Map<Member, CompletableFuture<Copy>> asked = new LinkedHashMap<>();
    nodes.forEach(node -> asked.put(node, question.apply(node.address()).toCompletableFuture()));
    List<UserList> lists = new ArrayList<>();
    List<Member> answered = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    long voters = 0;
    for (Member node : nodes) {
      Copy copy =
          asked.get(node).exceptionally(silent -> new Copy("", false, "does not answer")).join();
      lists.add(UserList.parse(copy.list()));
      if (copy.problem().isEmpty()) {
        answered.add(node);
        voters += node.votes() && copy.known() ? 1 : 0;
      } else {
        missing.add(node.name() + " " + copy.problem());
      }
    }
    return new Round(lists, answered, voters, missing);
  }

  private static void requireMajority(List<Member> nodes, Round round, String effect) {
    if (2 * round.voters() <= nodes.stream().filter(Member::votes).count()) {
      String why =
          round.missing().isEmpty() ? "they are starting" : String.join(", ", round.missing());
      throw new TooFewNodes("the users need a majority of the voters, but " + why + effect);
    }
  }

  /** A node that missed the first user could not tell its cluster from one without users. */
  private static void requireAll(Round round) {
    if (!round.missing().isEmpty()) {
      throw new TooFewNodes(
          "the first user needs every node, but %s; nothing was changed"
              .formatted(String.join(", ", round.missing())));
    }
  }
}
