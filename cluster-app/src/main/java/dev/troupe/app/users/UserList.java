package dev.troupe.app.users;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import dev.troupe.app.ops.Json;
import dev.troupe.net.users.User;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** The users with their versions. Copies may be merged in any order, and any number of times. */
record UserList(List<Entry> entries) {
  static final UserList EMPTY = new UserList(List.of());

  /** So that a removal wins over changes of that user which are under way at other nodes. */
  private static final long REMOVAL_STEP = 1000;

  private static final Comparator<Entry> ORDER =
      Comparator.comparingLong(Entry::version).thenComparing(UserList::write);

  /**
   * The latest change of one name.
   *
   * @param user null after the removal
   * @param opens the last user was removed on purpose, so nobody need log in
   */
  record Entry(String name, long version, User user, boolean opens) {}

  /** Keeps the greatest entry of each name. */
  UserList {
    SortedMap<String, Entry> latest = new TreeMap<>();
    entries.forEach(entry -> latest.merge(entry.name(), entry, BinaryOperator.maxBy(ORDER)));
    entries = List.copyOf(latest.values());
  }

  /** Replaces a list that is gone. It has no user, but demands a login. */
  static UserList lost() {
    return new UserList(List.of(new Entry("_lost", 0, null, false)));
  }

  /** Every change wins over it. */
  static UserList seed(User first) {
    return new UserList(List.of(new Entry(first.name(), 0, first, false)));
  }

  List<User> users() {
    return entries.stream().map(Entry::user).filter(Objects::nonNull).toList();
  }

  Optional<User> find(String name) {
    return entry(name).map(Entry::user);
  }

  /** Two concurrent removals may leave no user. That opens nothing. */
  boolean demandsLogin() {
    return !users().isEmpty() || entries.stream().max(ORDER).filter(it -> !it.opens()).isPresent();
  }

  UserList merge(UserList other) {
    return new UserList(Stream.concat(entries.stream(), other.entries.stream()).toList());
  }

  /**
   * The change that adds or replaces these users. Each counts from its own version, or the removal
   * of another user would lift it past its own removal.
   */
  UserList putting(Collection<User> users) {
    return new UserList(
        users.stream().map(it -> new Entry(it.name(), version(it.name()) + 1, it, false)).toList());
  }

  /** The change that removes a user. */
  UserList removing(String name, boolean opens) {
    return new UserList(List.of(new Entry(name, version() + REMOVAL_STEP, null, opens)));
  }

  Optional<Entry> entry(String name) {
    return entries.stream().filter(it -> it.name().equals(name)).findAny();
  }

  private long version(String name) {
    return entry(name).map(Entry::version).orElse(0L);
  }

  private long version() {
    return entries.stream().mapToLong(Entry::version).max().orElse(0);
  }

  /** An empty list is no text, so that a cluster without users need not set up the mapper. */
  String text() {
    return entries.isEmpty() ? "" : write(Map.of("entries", entries));
  }

  static UserList parse(String text) {
    return text.isEmpty() ? EMPTY : read(text, UserList.class);
  }

  static String write(Object value) {
    try {
      return Json.MAPPER.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A later release may add fields. The parser's own message would quote hashes. */
  static <T> T read(String json, Class<T> type) {
    try {
      T value =
          Json.MAPPER
              .readerFor(type)
              .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
              .readValue(json);
      if (value != null) {
        return value;
      }
    } catch (JsonProcessingException e) {
      if (e.getCause() instanceof IllegalArgumentException invalid) {
        throw invalid;
      }
    }
    throw new IllegalArgumentException("this is not the JSON of Troupe's users");
  }
}
