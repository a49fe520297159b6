package dev.troupe.app.users;

import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Verifier;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides what becomes of each user when a backup meets a cluster. Either may be the later one: a
 * cluster that has started anew from its seed file is older than its backup.
 */
public final class RestoreRules {
  /** A restore's action on one name. */
  public enum Verdict {
    ADD,
    CHANGE,
    REMOVE,
    /** The cluster's user stays as it is. */
    KEEP,
    /** The backup's user is left out, since all its secrets have been ended. */
    WITHDRAWN,
    /** The backup's user is left out, since it may have been removed or changed later. */
    IN_DOUBT
  }

  /**
   * The decision about one name.
   *
   * @param live the cluster's user
   * @param saved the backup's user
   * @param next the user after the restore; for one in doubt, the one that could be added
   */
  public record Step(
      String name,
      Verdict verdict,
      Optional<User> live,
      Optional<User> saved,
      Optional<User> next) {}

  private final UserState live;
  private final UserState saved;
  private final Set<String> ended;

  private RestoreRules(UserState live, UserState saved) {
    this.live = live;
    this.saved = saved;
    this.ended = new TreeSet<>(live.withdrawals().secrets());
    ended.addAll(saved.withdrawals().secrets());
  }

  /** One step for each name of either side, in the order of the names. */
  public static List<Step> decide(UserState live, UserState saved) {
    RestoreRules rules = new RestoreRules(live, saved);
    Map<String, User> here = live.byName();
    Map<String, User> there = saved.byName();
    return Stream.concat(here.keySet().stream(), there.keySet().stream())
        .distinct()
        .sorted()
        .map(
            name ->
                here.containsKey(name)
                    ? rules.present(here.get(name), Optional.ofNullable(there.get(name)))
                    : rules.absent(there.get(name)))
        .toList();
  }

  /** Whether the two are one user at two times, rather than two users with one name. */
  public static boolean areOne(User one, User other, Withdrawals known) {
    return areOne(one, other, known.secrets());
  }

  private static boolean areOne(User one, User other, Set<String> ended) {
    return !Collections.disjoint(one.secrets(), other.secrets())
        || one.secrets().stream().map(Withdrawals::digest).anyMatch(ended::contains);
  }

  private Step absent(User user) {
    Optional<User> next = with(user, valid(user));
    Verdict verdict =
        next.isEmpty() ? Verdict.WITHDRAWN : backupIsCurrent(user) ? Verdict.ADD : Verdict.IN_DOUBT;
    return new Step(user.name(), verdict, Optional.empty(), Optional.of(user), next);
  }

  /** Two ids are two persons. One may take the place of the other, but they share no secrets. */
  private Step present(User user, Optional<User> ofBackup) {
    Optional<User> next =
        ofBackup
            .filter(it -> areOne(user, it, ended))
            .filter(it -> it.tag().equals(user.tag()) || valid(user).isEmpty())
            .map(it -> merged(user, it).map(both -> both.withTag(it.tag())))
            .orElseGet(() -> with(user, valid(user)));
    Verdict verdict =
        next.isEmpty() ? Verdict.REMOVE : next.get().equals(user) ? Verdict.KEEP : Verdict.CHANGE;
    return new Step(user.name(), verdict, Optional.of(user), ofBackup, next);
  }

  private Optional<User> merged(User user, User ofBackup) {
    List<Verifier> own = valid(user);
    if (backupIsCurrent(user)) {
      List<Verifier> both =
          Stream.concat(valid(ofBackup).stream(), own.stream()).distinct().toList();
      return with(ofBackup, both.size() > UserRules.MAX_SECRETS ? own : both);
    }
    boolean clusterIsCurrent =
        live.withdrawals().of(user.name()).includes(saved.withdrawals().of(user.name()));
    return with(
        clusterIsCurrent ? user : shared(user, ofBackup), own.isEmpty() ? valid(ofBackup) : own);
  }

  /** Each side has made changes that the other lacks, so either may have withdrawn the rest. */
  private static User shared(User one, User other) {
    List<Right> rights =
        one.admin() || other.admin()
            ? (one.admin() ? other : one).rights()
            : one.rights().stream()
                .flatMap(
                    right -> other.rights().stream().flatMap(it -> right.sharedWith(it).stream()))
                .distinct()
                .toList();
    List<String> keys = one.sshKeys().stream().filter(other.sshKeys()::contains).toList();
    return new User(one.name(), one.admin() && other.admin(), rights, one.secrets(), keys);
  }

  /** Whether the backup knows of all that the cluster has done to this name. */
  private boolean backupIsCurrent(User user) {
    return live.withdrawals().complete()
        && saved.withdrawals().of(user.name()).includes(live.withdrawals().of(user.name()));
  }

  private List<Verifier> valid(User user) {
    return user.secrets().stream().filter(it -> !ended.contains(Withdrawals.digest(it))).toList();
  }

  /** Only a removal ends a user's last secret, so its SSH keys go with that. */
  private static Optional<User> with(User user, List<Verifier> secrets) {
    return secrets.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new User(
                user.name(), user.admin(), user.rights(), secrets, user.sshKeys(), user.tag()));
  }
}
