package dev.troupe.app.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.ops.Disk;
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
 * would apply a newer one differently. So the node goes on to a revision only when statuses show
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

  private static final Logger LOG = LoggerFactory.getLogger(StoreRevision.class);
  private static final String SUPPORTED = "supportedRevision";
  private static final String USED = "revision";
  private static final String FOUNDING = "founding";

  private final String self;
  private final Path data;
  private final Map<String, JsonNode> told = new HashMap<>();
  private Configuration members = Configuration.NONE;
  private boolean started;
  private boolean founding;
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
  Optional<String> problem() {
    return isFounding()
        ? Optional.of("the other members have not told their versions yet")
        : Optional.empty();
  }

  /** Takes the status of this node's member. */
  synchronized void update(Configuration configuration, long lastIndex) {
    if (configuration.isEmpty()) {
      return; // the member has not answered, or waits to be added
    }
    if (!started) {
      started = true;
      founding = lastIndex == 0 && configuration.isVoter(self);
    }
    members = configuration;
    decide();
  }

  /** The members whose status is still needed, with their addresses. */
  synchronized Map<String, String> toAsk() {
    Map<String, String> others =
        new TreeMap<>(used == KvCommand.REVISION ? Map.of() : members.members());
    others.remove(self);
    return others;
  }

  /** Takes the store's part of another node's status. */
  synchronized void heard(String member, JsonNode store) {
    if (store.has("ready")) { // else its store has not started
      told.put(member, store);
      boolean undecided = store.has(SUPPORTED) && !store.has(FOUNDING);
      founding &= undecided || store.path(FOUNDING).asBoolean();
      decide();
    }
  }

  /** Adds what the others need to this node's status. */
  synchronized void tell(ObjectNode store) {
    store.put(SUPPORTED, KvCommand.REVISION).put(USED, get());
    if (started) {
      store.put(FOUNDING, isFounding());
    }
  }

  private void decide() {
    if (!members.isEmpty()) {
      later().filter(this::isSafe).max().ifPresent(this::use);
    }
  }

  private boolean isSafe(int revision) {
    Set<String> names = members.members().keySet();
    Predicate<String> has = name -> name.equals(self) || said(name, SUPPORTED).asInt() >= revision;
    return names.stream().allMatch(has)
        || names.stream().anyMatch(name -> said(name, USED).asInt() >= revision)
        || isFounding()
            && told.keySet().stream().allMatch(has)
            && members.isQuorum(name -> name.equals(self) || said(name, FOUNDING).asBoolean());
  }

  private JsonNode said(String member, String field) {
    return told.getOrDefault(member, MissingNode.getInstance()).path(field);
  }

  private void use(int revision) {
    used = revision;
    LOG.info("the store serves the commands of revision {}", revision);
    Path file = file(revision);
    try {
      Disk.replace(file, "All members of the store's group have this revision of its commands.\n");
    } catch (IOException e) {
      LOG.warn("cannot write {}: after a restart this node asks the others again", file, e);
    }
  }
}
