package dev.troupe.app.users;

import dev.troupe.net.users.User;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The users of a cluster or of a backup, with what it knows to have been withdrawn. */
public record UserState(List<User> users, Withdrawals withdrawals) {
  public UserState {
    users = List.copyOf(users);
    if (withdrawals == null) {
      throw new IllegalArgumentException("the withdrawals are missing");
    }
  }

  /** Reads the two files of a backup. */
  public static UserState parse(String users, String withdrawals) {
    return new UserState(UsersClient.parse(users), UserJson.read(withdrawals, Withdrawals.class));
  }

  /** The same users, with these entries too. It stays as complete as it is. */
  public UserState knowing(Withdrawals more) {
    return new UserState(users, more.withComplete(true).and(withdrawals));
  }

  public SortedMap<String, User> byName() {
    return byName(users);
  }

  static SortedMap<String, User> byName(List<User> users) {
    SortedMap<String, User> all = new TreeMap<>();
    users.forEach(user -> all.put(user.name(), user));
    return all;
  }
}
