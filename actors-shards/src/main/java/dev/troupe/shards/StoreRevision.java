package dev.troupe.shards;

import dev.troupe.cluster.TextFile;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.kv.KvCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The revision of the store's commands that this node may propose. A member of an older version
 * would apply a newer one differently. So the node goes on to a revision only when the members tell
 * that
 *
 * <ul>
 *   <li>every member has it, or
 *   <li>another member uses it already, or
 *   <li>the group is new: a majority began with empty logs, and has it; and this node has met no
 *       member that did not.
 * </ul>
 *
 * <p>A file keeps the result across restarts.
 */
final class StoreRevision {

  static final String FOUNDING = "the other members have not told their versions yet";

  private static final Logger LOG = LoggerFactory.getLogger(StoreRevision.class);

  private final String self;
  private final Path data;
  private final Map<String, StoreVersion> told = new HashMap<>();
  private Configuration members = Configuration.NONE;
  private boolean started;
  private boolean founding;
  private boolean awaitedVoters;
  private volatile int used = 1;

  StoreRevision(String self, Path data) {
    this.self = self;
    this.data = data;
    later().filter(revision -> Files.exists(file(revision))).max().ifPresent(kept -> used = kept);
  }

  private IntStream later() {
    return IntStream.rangeClosed(used + 1, KvCommand.REVISION);
  }

  private Path file(int revision) {
    return data.resolve("store.revision-" + revision);
  }

  int get() {
    return used;
  }

  /** True while this node takes the group for new, and has not heard from a majority yet. */
  synchronized boolean isFounding() {
    return founding && used == 1;
  }

  /** A new node is not ready before it can serve all commands. */
  synchronized Optional<String> problem() {
    boolean uninformed = awaitedVoters && used == 1 && told.isEmpty();
    return isFounding() || uninformed ? Optional.of(FOUNDING) : Optional.empty();
  }

  /** The member began empty, and learns only later whether it is among the first voters. */
  synchronized void awaitVoters() {
    awaitedVoters = true;
  }

  /** Takes the status of this node's member. */
  synchronized void update(Configuration configuration, long lastIndex) {
    if (configuration.isEmpty()) {
      return; // the member has not answered, or waits to be added
    }
    if (!started) {
      started = true;
      founding = (lastIndex == 0 || awaitedVoters) && configuration.isVoter(self);
    }
    members = configuration;
    decide();
  }

  /** The members whose version is still needed, with their addresses. */
  synchronized Map<String, String> toAsk() {
    Map<String, String> others =
        new TreeMap<>(used == KvCommand.REVISION ? Map.of() : members.members());
    others.remove(self);
    return others;
  }

  synchronized void heard(String member, StoreVersion version) {
    told.put(member, version);
    founding &= version.founding().orElse(version.supported() > 0);
    decide();
  }

  /** What the others need to know. */
  synchronized StoreVersion version() {
    return new StoreVersion(
        KvCommand.REVISION,
        used,
        started ? Optional.of(isFounding()) : Optional.empty(),
        true,
        true);
  }

  private void decide() {
    if (!members.isEmpty()) {
      later().filter(this::isSafe).max().ifPresent(this::use);
    }
  }

  private boolean isSafe(int revision) {
    Set<String> names = members.members().keySet();
    Predicate<String> has = name -> name.equals(self) || said(name).supported() >= revision;
    return names.stream().allMatch(has)
        || names.stream().anyMatch(name -> said(name).used() >= revision)
        || (isFounding()
            && told.keySet().stream().allMatch(has)
            && members.isQuorum(name -> name.equals(self) || said(name).isFounding()));
  }

  /** Whoever has not told counts as a member without revisions. */
  private StoreVersion said(String member) {
    return told.getOrDefault(member, new StoreVersion(0, 0, Optional.empty(), false));
  }

  private void use(int revision) {
    used = revision;
    LOG.info("the store serves the commands of revision {}", revision);
    Path file = file(revision);
    try {
      TextFile.replace(
          file, "All members of the store's group have this revision of its commands.\n");
    } catch (IOException e) {
      LOG.warn("cannot write {}: after a restart this node asks the others again", file, e);
    }
  }
}
