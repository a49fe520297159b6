package dev.troupe.net.users;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * A user who has proved a secret or a key. Every answer comes from the current list, so a port asks
 * before each request. Any thread may ask.
 */
public final class Login {
  private final Users users;
  private final String name;
  private final String id;
  private final Predicate<User> hasProof;

  Login(Users users, String name, String id, Predicate<User> hasProof) {
    this.users = users;
    this.name = name;
    this.id = id;
    this.hasProof = hasProof;
  }

  /** The user's name. */
  public String name() {
    return name;
  }

  /** See {@link User#id}. Keep this, not the name, with whatever may outlast the user. */
  public String id() {
    return id;
  }

  /** False once the user, or the secret or key of this login, is removed. */
  public boolean isValid() {
    return is(user -> true);
  }

  /** Whether the user may change the cluster. */
  public boolean isAdmin() {
    return is(User::admin);
  }

  /** Whether the user may read the whole system. */
  public boolean mayRead(String system) {
    return mayRead(system, Right.ROOT);
  }

  /** The caller has resolved the path's links. A path with {@code ..} lies in no folder. */
  public boolean mayRead(String system, String path) {
    return has(system, right -> right.covers(path));
  }

  /** Whether the user may write the whole system. */
  public boolean mayWrite(String system) {
    return mayWrite(system, Right.ROOT);
  }

  /** As {@link #mayRead(String, String)}. */
  public boolean mayWrite(String system, String path) {
    return has(system, right -> right.write() && right.covers(path));
  }

  /** Whether the user may read the path, or a folder below it. */
  public boolean maySee(String system, String path) {
    return has(system, right -> right.covers(path) || right.liesBelow(path));
  }

  /** Whether the user may write the path, or a folder below it. */
  public boolean mayWriteWithin(String system, String path) {
    return has(system, right -> right.write() && (right.covers(path) || right.liesBelow(path)));
  }

  /** The rights to a system that the user was given, those to write first. */
  public List<Right> rightsTo(String system) {
    return users.withId(id).filter(hasProof).stream()
        .flatMap(user -> user.rights().stream())
        .filter(right -> right.system().equals(system))
        .sorted(Comparator.comparing(right -> !right.write()))
        .toList();
  }

  /** False while the node lacks the list, which makes every answer a no. */
  public boolean isKnown() {
    return users.areKnown();
  }

  int reservePercent() {
    return users.reservePercent;
  }

  private boolean has(String system, Predicate<Right> suffices) {
    return is(
        user -> {
          for (Right right : user.rights()) {
            if (right.system().equals(system) && suffices.test(right)) {
              return true;
            }
          }
          return user.admin();
        });
  }

  private boolean is(Predicate<User> condition) {
    return users.withId(id).filter(hasProof).filter(condition).isPresent();
  }
}
