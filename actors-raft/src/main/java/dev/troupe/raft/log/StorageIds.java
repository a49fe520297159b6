package dev.troupe.raft.log;

import dev.troupe.raft.Configuration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Which storage stands for each voter. Raft relies on a member never forgetting its votes and its
 * log (§5.1), so a member whose disk was replaced is another server, though its name is the same
 * (thesis 3.8; Kafka's directory ids).
 *
 * <p>In entries and snapshots the id follows the voter's address, as {@code
 * pekko://troupe@10.0.0.3:7412#4711}. So it comes and goes with its configuration (§6), and a group
 * whose storages are all {@link #ORIGINAL} writes plain addresses.
 */
public final class StorageIds {

  /** The storage with which a member founded its group, and that of a plain address. */
  public static final long ORIGINAL = 0;

  /** No storage stands for the voter: its old one was given up, the next is not taken in yet. */
  public static final long VACANT = -1;

  private static final char MARK = '#';

  private StorageIds() {}

  /** The id that a configuration of the log has for one of its voters. */
  public static long of(Configuration logged, String voter) {
    String address = logged.voters().getOrDefault(voter, logged.outgoing().get(voter));
    int mark = address.lastIndexOf(MARK);
    return mark < 0 ? ORIGINAL : Long.parseLong(address.substring(mark + 1));
  }

  /** A configuration as the log holds it. */
  public static Configuration with(Configuration configuration, ToLongFunction<String> ids) {
    return new Configuration(
        with(configuration.voters(), ids),
        with(configuration.outgoing(), ids),
        configuration.learners());
  }

  /** A configuration as operators and the network see it. */
  public static Configuration without(Configuration logged) {
    Configuration plain = with(logged, voter -> ORIGINAL);
    return plain.equals(logged) ? logged : plain;
  }

  private static SortedMap<String, String> with(
      SortedMap<String, String> voters, ToLongFunction<String> ids) {
    SortedMap<String, String> marked = new TreeMap<>(voters);
    marked.replaceAll(
        (voter, address) -> {
          int mark = address.indexOf(MARK);
          String plain = mark < 0 ? address : address.substring(0, mark);
          long id = ids.applyAsLong(voter);
          return id == ORIGINAL ? plain : plain + MARK + id;
        });
    return marked;
  }
}
