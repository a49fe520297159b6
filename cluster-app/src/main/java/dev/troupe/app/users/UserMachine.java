package dev.troupe.app.users;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.users.User;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftEffect;
import dev.troupe.raft.typed.RaftRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The replicated actor whose state is the list of users. */
final class UserMachine {
  static final RaftBehavior<UserList> BEHAVIOR =
      RaftBehavior.of(UsersClient.NAME, UserList.BLANK)
          .onCommand(
              Seed.class, (list, seed) -> RaftEffect.of(UserRules.seeded(list, seed.list()), null))
          .onCommand(Change.class, UserMachine::onChange)
          .onQuery(
              Read.class,
              (list, read) -> new Latest(Optional.of(list).filter(it -> it.id() != read.known())));

  /** Offers a new group its first list. */
  @Growing
  record Seed(UserList list) implements RaftRequest<Void>, KryoMessage {}

  /** Changes the list, which then has this id. */
  @Growing
  record Change(long id, UserChange change) implements RaftRequest<Outcome>, KryoMessage {}

  /**
   * The result of a change.
   *
   * @param users the names of those that it has added or changed
   * @param first the cluster was open before, and is not any more
   */
  @Growing
  record Outcome(Optional<String> refusal, List<String> users, boolean first)
      implements KryoMessage {}

  /** Asks for the list, unless it has the known id. */
  @Growing
  record Read(long known) implements RaftRequest<Latest>, KryoMessage {
    static final Read WHOLE = new Read(-1);
  }

  @Growing
  record Latest(Optional<UserList> ifChanged) implements KryoMessage {}

  private UserMachine() {}

  static RaftEffect<UserList, Outcome> onChange(UserList list, Change command) {
    try {
      UserList next = UserRules.decide(list, command.change(), command.id());
      Set<User> before = new HashSet<>(list.users());
      List<String> names =
          next.users().stream().filter(it -> !before.contains(it)).map(User::name).toList();
      return RaftEffect.of(next, new Outcome(Optional.empty(), names, list.open() && !next.open()));
    } catch (IllegalStateException refusal) {
      return RaftEffect.of(list, new Outcome(Optional.of(refusal.getMessage()), List.of(), false));
    }
  }
}
