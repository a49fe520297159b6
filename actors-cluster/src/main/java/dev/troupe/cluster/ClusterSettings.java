package dev.troupe.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.cluster.migration.EarlierFolder;
import dev.troupe.cluster.voters.KnownVoters;
import dev.troupe.journal.disk.FolderLock;
import dev.troupe.journal.disk.KeptSettings;
import dev.troupe.raft.settings.ApplicationSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;

/**
 * The section {@code troupe.cluster}; {@code reference.conf} explains each key.
 *
 * @param voters by name, the ActorSystems that the settings propose, and this one if it may come to
 *     vote
 * @param joins this node is among them, but waits to be added to groups that exist
 * @param known the voters as this node knew them at its start
 */
@InternalApi
public record ClusterSettings(
    String name, Path data, SortedMap<String, String> voters, boolean joins, KnownVoters known) {
  static final String SECTION = "troupe.cluster.";

  private static final String VOTERS = SECTION + "voters";
  private static final String MEMBERS = "troupe.replicated.members";
  private static final String SEEDS = "pekko.cluster.seed-nodes";
  private static final String JOINS = "troupe.replicated.joins";
  private static final String FOLDER = "node";
  private static final int MAX_SEEDS = 5;

  /** Keeps the voters as they are now. */
  public ClusterSettings {
    voters = Collections.unmodifiableSortedMap(new TreeMap<>(voters));
  }

  /** For a program that manages the voters itself. */
  public ClusterSettings(String name, Path data, SortedMap<String, String> voters, boolean joins) {
    this(name, data, voters, joins, new KnownVoters(0, voters, Set.of()));
  }

  boolean note(KnownVoters now) {
    return NodeIdentity.note(data.resolve(FOLDER), now);
  }

  /** Whether this node has a member in the groups, as a voter or a learner. */
  public boolean isVoter() {
    return voters.containsKey(name);
  }

  /** Whether the application has {@code include "troupe-cluster"}. */
  static boolean isIncluded(Config config) {
    return !config.getString("troupe.masters.journal-plugin").isEmpty();
  }

  static boolean hasUsedFolder(Config config) {
    return Files.isDirectory(Path.of(config.getString(SECTION + "data"), FOLDER));
  }

  /** Whether the settings name the first voters, rather than leave them to the seeds. */
  public static boolean namesVoters(ActorSystem<?> system) {
    return !named(system).isEmpty();
  }

  /** Whether the settings name this voter with the address at which it runs. */
  public boolean isNamedAt(ActorSystem<?> system) {
    return system.address().toString().equals(named(system).get(name));
  }

  /** Reads and checks the settings, locks the folder, and notes there what must not change. */
  static ClusterSettings of(ActorSystem<?> system) throws IOException {
    Config config = system.settings().config();
    if (!isIncluded(config)) {
      throw new ConfigException.Generic(
          "the configuration lacks the line: include \"troupe-cluster\"");
    }
    if (!system.classicSystem().settings().HasCluster()) {
      throw new ConfigException.BadValue("pekko.actor.provider", "must be cluster");
    }
    if (config.getString(SECTION + "data").isBlank()) {
      throw new ConfigException.BadValue(SECTION + "data", "must name this node's folder");
    }
    ApplicationSettings.check(system);
    EarlyStart.requireListed(config);
    Path data = Path.of(config.getString(SECTION + "data")).toAbsolutePath();
    Path own = data.resolve(FOLDER);
    lockUntilEnd(system, own);
    requireJournal(config, data, KeptSettings.in(own));
    Optional<NodeIdentity> kept = NodeIdentity.read(own);
    SortedMap<String, String> voters = named(system);
    if (voters.isEmpty()) {
      voters = kept.map(NodeIdentity::voters).orElseGet(() -> seeds(system));
    }
    String self = system.address().toString();
    Optional<KnownVoters> decided = decided(kept, config.getBoolean(JOINS));
    String name =
        decided.isPresent() ? nameOr(config, kept.get().name()) : firstName(system, voters, kept);
    KnownVoters known =
        decided.isPresent()
            ? withChanges(decided.get(), kept.get(), voters, self)
            : new KnownVoters(0, voters, Set.of());
    NodeIdentity identity = new NodeIdentity(name, voters, Optional.of(known));
    if (kept.isPresent() && !kept.get().name().equals(identity.name())) {
      throw new ConfigException.BadValue(
          SECTION + "data",
          "%s is the folder of the node %s, but this is %s"
              .formatted(data, kept.get().name(), identity.name()));
    }
    if (!kept.equals(Optional.of(identity))) {
      identity.write(own);
    }
    SortedMap<String, String> located = new TreeMap<>(voters);
    located.replaceAll((voter, address) -> known.voters().getOrDefault(voter, address));
    located.replace(name, self);
    return new ClusterSettings(name, data, located, config.getBoolean(JOINS), known)
        .withLateMember(system);
  }

  /**
   * The journal may move, also with the node's folder, but an empty one must not take its place.
   */
  private static void requireJournal(Config config, Path data, KeptSettings kept) {
    String key = "troupe.journal.dir";
    Path journal = Path.of(config.getString(key)).toAbsolutePath();
    String place = (journal.startsWith(data) ? data.relativize(journal) : journal).toString();
    if (KeptSettings.of(config).isEmpty()) {
      kept.require(key, place);
    } else {
      kept.replace(key, place);
    }
  }

  /** The voters that the cluster has decided on, as far as the folder knows. */
  private static Optional<KnownVoters> decided(Optional<NodeIdentity> kept, boolean joins) {
    return kept.flatMap(
            it -> it.known().or(() -> EarlierFolder.knownVoters(it.name(), it.voters(), joins)))
        .filter(it -> it.epoch() > 0);
  }

  /**
   * Takes the addresses that the settings have changed since the last start, so that a copy of a
   * cluster never speaks to the original. A voter that has stayed hears of moves from the others.
   */
  private static KnownVoters withChanges(
      KnownVoters known, NodeIdentity kept, Map<String, String> voters, String self) {
    Map<String, String> changed = new TreeMap<>(voters);
    changed.entrySet().removeAll(kept.voters().entrySet());
    changed.remove(kept.name());
    return self.equals(known.voters().get(kept.name())) ? known : known.at(changed);
  }

  /**
   * A node that is no first voter has members too once it asks for them, is a seed, or has got a
   * vote.
   */
  private ClusterSettings withLateMember(ActorSystem<?> system) {
    String self = system.address().toString();
    List<String> seeds = system.settings().config().getStringList(SEEDS);
    boolean isSeed = named(system).isEmpty() && seeds.size() <= MAX_SEEDS && seeds.contains(self);
    if (isVoter() || !(joins || isSeed || known.voters().containsKey(name))) {
      return this;
    }
    SortedMap<String, String> all = new TreeMap<>(known.voters());
    all.put(name, self);
    return new ClusterSettings(name, data, all, true, known);
  }

  private static void lockUntilEnd(ActorSystem<?> system, Path folder) throws IOException {
    FolderLock lock = FolderLock.hold(folder);
    system
        .classicSystem()
        .registerOnTermination(
            () -> {
              try {
                lock.close();
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
  }

  private static SortedMap<String, String> named(ActorSystem<?> system) {
    SortedMap<String, String> voters = addresses(system, VOTERS);
    SortedMap<String, String> members = addresses(system, MEMBERS);
    if (!voters.isEmpty() && !members.isEmpty() && !voters.equals(members)) {
      throw new ConfigException.BadValue(VOTERS, "must be left out, or equal " + MEMBERS);
    }
    return voters.isEmpty() ? members : voters;
  }

  private static SortedMap<String, String> addresses(ActorSystem<?> system, String key) {
    SortedMap<String, String> all = new TreeMap<>();
    Map<String, Object> given = system.settings().config().getObject(key).unwrapped();
    given.forEach(
        (name, text) ->
            all.put(checked(key, name), address(system, key, String.valueOf(text)).toString()));
    if (new HashSet<>(all.values()).size() < all.size()) {
      throw new ConfigException.BadValue(key, "two nodes have the same address");
    }
    return all;
  }

  private static SortedMap<String, String> seeds(ActorSystem<?> system) {
    List<String> seeds = system.settings().config().getStringList(SEEDS);
    if (seeds.isEmpty() || seeds.size() > MAX_SEEDS) {
      throw new ConfigException.BadValue(
          VOTERS,
          "must name the voters, such as { n1 = \"10.0.0.1:7355\" }, unless %s names 1 to %s nodes"
              .formatted(SEEDS, MAX_SEEDS));
    }
    SortedMap<String, String> voters = new TreeMap<>();
    for (String seed : seeds) {
      Address address = address(system, SEEDS, seed);
      voters.put(nameOf(address), address.toString());
    }
    return voters;
  }

  private static Address address(ActorSystem<?> system, String key, String given) {
    String whole =
        given.contains("://") ? given.strip() : "pekko://" + system.name() + "@" + given.strip();
    var address = AddressFromURIString.unapply(whole);
    if (address.isEmpty() || address.get().hasLocalScope()) {
      throw new ConfigException.BadValue(
          key, "'" + given + "' is neither HOST:PORT nor pekko://SYSTEM@HOST:PORT");
    }
    return address.get();
  }

  private static String nameOr(Config config, String auto) {
    String given = config.getString(SECTION + "name");
    return given.equals("auto") ? auto : checked(SECTION + "name", given);
  }

  /** Until a folder knows the cluster's voters, name and address must agree with the settings. */
  private static String firstName(
      ActorSystem<?> system, SortedMap<String, String> voters, Optional<NodeIdentity> kept) {
    String key = SECTION + "name";
    String self = system.address().toString();
    Optional<String> asVoter =
        voters.keySet().stream().filter(name -> voters.get(name).equals(self)).findFirst();
    String name =
        nameOr(
            system.settings().config(),
            asVoter
                .or(() -> kept.map(NodeIdentity::name))
                .orElseGet(() -> nameOf(system.address())));
    if (asVoter.isPresent() && !asVoter.get().equals(name)) {
      throw new ConfigException.BadValue(
          key, "must be auto or %s, the voter at %s".formatted(asVoter.get(), self));
    }
    if (asVoter.isEmpty() && voters.containsKey(name)) {
      throw new ConfigException.BadValue(
          VOTERS, "has %s at %s, but it runs at %s".formatted(name, voters.get(name), self));
    }
    return name;
  }

  private static String nameOf(Address address) {
    return address.getHost().orElseThrow().replaceAll("[^A-Za-z0-9.-]", "_")
        + "-"
        + address.getPort().orElseThrow();
  }

  private static String checked(String key, String name) {
    if (!name.matches("[A-Za-z0-9._-]{1,200}")) {
      throw new ConfigException.BadValue(
          key, "'" + name + "' is no name of 1 to 200 letters, digits, '.', '-' and '_'");
    }
    return name;
  }
}
