package dev.troupe.app.users;

import dev.troupe.kryo.Growing;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Verifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The record of the changes that have removed a user, ended a secret, or replaced rights or keys.
 * Of two lists of users, the one whose record includes the other's is the later.
 *
 * @param complete false if changes may have been made without a record, or old ones have been
 *     dropped
 * @param entries the oldest first
 */
@Growing
public record Withdrawals(boolean complete, List<Entry> entries) {
  public static final Withdrawals NONE = new Withdrawals(true, List.of());
  public static final Withdrawals UNKNOWN = new Withdrawals(false, List.of());

  /** The record travels in one message with the list. */
  static final int MAX_ENTRIES = 2_000;

  private static final int DIGEST_LENGTH = 16;

  /**
   * One change of one user.
   *
   * @param change tells it from the user's other changes, in any cluster
   * @param secrets the digests of those that it has ended
   */
  @Growing
  public record Entry(String user, long change, List<String> secrets) {
    public Entry {
      secrets = List.copyOf(secrets);
    }
  }

  public Withdrawals {
    complete &= entries.size() <= MAX_ENTRIES;
    entries =
        List.copyOf(entries.subList(Math.max(0, entries.size() - MAX_ENTRIES), entries.size()));
  }

  /** The withdrawals of one change from the first list to the second. */
  public static Withdrawals between(List<User> before, List<User> after, long change) {
    Map<String, User> now = UserState.byName(after);
    List<Entry> entries = new ArrayList<>();
    for (User was : before) {
      User is = now.get(was.name());
      List<String> ended =
          was.secrets().stream()
              .filter(secret -> is == null || !is.secrets().contains(secret))
              .map(Withdrawals::digest)
              .toList();
      if (is == null || !ended.isEmpty() || !haveSameAccess(was, is)) {
        entries.add(new Entry(was.name(), change, ended));
      }
    }
    return new Withdrawals(true, entries);
  }

  private static boolean haveSameAccess(User a, User b) {
    return a.admin() == b.admin()
        && a.rights().equals(b.rights())
        && a.sshKeys().equals(b.sshKeys());
  }

  static String digest(Verifier secret) {
    return secret.sha256().substring(0, Math.min(DIGEST_LENGTH, secret.sha256().length()));
  }

  /** Both records, which are complete only if each is. */
  public Withdrawals and(Withdrawals later) {
    return new Withdrawals(
        complete && later.complete,
        Stream.concat(entries.stream(), later.entries.stream()).distinct().toList());
  }

  /** The same entries. */
  public Withdrawals withComplete(boolean is) {
    return new Withdrawals(is, entries);
  }

  /** The digests of all ended secrets. Troupe draws each secret, so none is ever given again. */
  Set<String> secrets() {
    return entries.stream().flatMap(it -> it.secrets().stream()).collect(Collectors.toSet());
  }

  /** Whether it has all of the other's entries. */
  public boolean includes(Withdrawals other) {
    return Set.copyOf(entries).containsAll(other.entries);
  }

  /** Whether a user of this name may have been there. A full record may have dropped her. */
  public boolean mayName(String user) {
    return !of(user).entries.isEmpty() || entries.size() == MAX_ENTRIES;
  }

  Withdrawals of(String user) {
    return new Withdrawals(
        complete, entries.stream().filter(it -> it.user().equals(user)).toList());
  }
}
