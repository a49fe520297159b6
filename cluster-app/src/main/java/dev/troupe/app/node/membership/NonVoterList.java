package dev.troupe.app.node.membership;

import com.typesafe.config.Config;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.ServiceCatalog;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.node.store.StoreHandover;
import dev.troupe.app.spec.ServiceSpecs;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.audit.Action;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.net.audit.Origin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nodes without a vote that hold data or were removed, which a voter remembers after Pekko's
 * cluster has forgotten them. Each voter has the list in a file, and merges those of the others
 * into it, so it needs no majority. No system's safety rests on it: the masters' journal says where
 * data are and who retires.
 */
public final class NonVoterList implements Extension {
  private static final Logger LOG = LoggerFactory.getLogger(NonVoterList.class);
  private static final String FILE = "non-voters.json";

  /** Among an entry's roles from when a spread store has first put a group on the node. */
  private static final String KEYS = "store-keys";

  private static final ExtensionId<NonVoterList> ID =
      new NodeExtensionId<>(
          system -> {
            Config config = system.settings().config();
            return new NonVoterList(
                Path.of(config.getString(NodeSettings.SECTION + ".data")),
                name -> StoreHandover.holdsKeys(system, name),
                Audit.get(system));
          });

  /** Of two entries for one name the greater one counts. */
  private static final Comparator<Entry> ORDER =
      Comparator.comparingLong(Entry::version)
          .thenComparing(Entry::removed)
          .thenComparing(Entry::toString);

  /** A node; each change raises the version. */
  @Growing
  public record Entry(
      String name, String address, SortedSet<String> roles, boolean removed, long version)
      implements KryoMessage {

    /** Every other service with data needs the role of GFS. */
    public boolean holdsData() {
      return roles.contains(ServiceSpecs.mastersRole()) || roles.contains(KEYS);
    }
  }

  /** The whole list, from one voter to another. */
  @Growing
  public record Entries(List<Entry> all) implements KryoMessage {}

  private final Path file;
  private final Audit audit;
  private final Predicate<String> holdsKeys;
  private final SortedMap<String, Entry> entries = new TreeMap<>();
  private boolean unsaved;

  public NonVoterList(Path data) {
    this(data, name -> false, new Audit());
  }

  private NonVoterList(Path data, Predicate<String> holdsKeys, Audit audit) {
    this.audit = audit;
    this.holdsKeys = holdsKeys;
    file = data.resolve(FILE);
    try {
      if (Files.exists(file)) {
        for (Entry entry : Json.MAPPER.readValue(file.toFile(), Entry[].class)) {
          entries.put(entry.name(), entry);
        }
      }
    } catch (IOException e) {
      LOG.warn("cannot read {}: this node takes the list of the other voters", file, e);
    }
  }

  public static NonVoterList of(ActorSystem<?> system) {
    return ID.apply(system);
  }

  public synchronized Optional<Entry> entry(String name) {
    return Optional.ofNullable(entries.get(name));
  }

  public boolean isRemoved(String name) {
    return entry(name).filter(Entry::removed).isPresent();
  }

  public synchronized Entries entries() {
    return new Entries(new ArrayList<>(entries.values()));
  }

  /** Those that belong to the cluster: its members without a vote, and absent ones with data. */
  public synchronized SortedMap<String, Entry> current(CurrentClusterState cluster) {
    SortedMap<String, Entry> all = new TreeMap<>(entries);
    all.values().removeIf(entry -> !entry.holdsData());
    for (org.apache.pekko.cluster.Member member : cluster.getMembers()) {
      if (member.hasRole(Directory.NO_VOTE)) {
        SortedSet<String> roles = new TreeSet<>(member.getRoles());
        roles.retainAll(ServiceCatalog.names());
        String address = member.address().toString();
        MemberDirectory.name(member)
            .ifPresent(name -> all.putIfAbsent(name, new Entry(name, address, roles, false, 0)));
      }
    }
    all.keySet().removeIf(this::isRemoved);
    return all;
  }

  /** A node runs as a member. One that never had data leaves no trace. */
  public synchronized void note(String name, String address, SortedSet<String> roles) {
    Entry before = entries.get(name);
    SortedSet<String> all = new TreeSet<>(roles);
    if (holdsKeys.test(name) || (before != null && before.roles().contains(KEYS))) {
      all.add(KEYS);
    }
    Entry now = new Entry(name, address, all, false, before == null ? 0 : before.version());
    if (before == null ? now.holdsData() : !before.removed() && !now.equals(before)) {
      change(now, false);
      if (before == null) {
        Origin node = new Origin("", "cluster", address.replaceAll(".*@|:\\d+$", ""));
        audit.record(AuditEvent.of(Action.MEMBER_JOIN, node).with("member", name));
      }
    }
  }

  /** The node stays out from now on. */
  public synchronized void remove(Entry node) {
    change(entries.getOrDefault(node.name(), node), true);
  }

  /** Lets a removed node in again. */
  public synchronized void readmit(String name) {
    entry(name).filter(Entry::removed).ifPresent(entry -> change(entry, false));
  }

  private void change(Entry entry, boolean removed) {
    SortedSet<String> roles = new TreeSet<>(entry.roles());
    merge(List.of(new Entry(entry.name(), entry.address(), roles, removed, entry.version() + 1)));
  }

  public synchronized void merge(List<Entry> others) {
    for (Entry other : others) {
      Entry own = entries.get(other.name());
      if (own == null || ORDER.compare(other, own) > 0) {
        entries.put(other.name(), other);
        unsaved = true;
      }
    }
    if (unsaved) {
      try {
        Disk.replace(file, Json.MAPPER.writeValueAsString(entries.values()) + "\n");
        unsaved = false;
      } catch (IOException e) { // on a full disk; the next merge tries again
        LOG.warn("cannot write {}: {}", file, e.toString());
      }
    }
  }
}
