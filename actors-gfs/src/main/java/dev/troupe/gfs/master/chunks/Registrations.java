package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage.Register;
import dev.troupe.gfs.GfsMessage.Registered;
import dev.troupe.gfs.GfsMessage.Report;
import dev.troupe.gfs.GfsMessage.ReportWanted;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.ReplicaReport;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers chunkservers, which report their replicas (§2.6.2). The master asks for one part after
 * the other, and only a few chunkservers at a time: so a lost part is asked for again, and a
 * thousand chunkservers that find a new master fill neither its queue nor its heap. Their replicas
 * count from the last part on.
 *
 * <p>A chunkserver with very few replicas sends them unasked.
 */
public final class Registrations {

  /** Chunkservers whose next part is on its way. Clients wait for as many parts. */
  private static final int AT_ONCE = 8;

  private static final Logger LOG = LoggerFactory.getLogger(Registrations.class);

  private static final class Joining {
    final Server server;

    /** Stale, torn and unknown replicas. */
    final HandleSet odd = new HandleSet();

    /** Replicas whose handles the operation log has not given out. */
    int foreign;

    int round;
    long after = Long.MIN_VALUE;
    int max = GfsLimits.FEW_REPLICAS;
    long askedNanos;
    long heardNanos;

    Joining(Server server) {
      this.server = server;
    }
  }

  private final GfsSettings settings;
  private final Servers servers;
  private final Locations locations;
  private final Leases leases;
  private final Address self;
  private final TreeMap<String, Joining> joining = new TreeMap<>();
  private final Set<Joining> asked = new LinkedHashSet<>();
  private final Set<Joining> waiting = new LinkedHashSet<>();

  public Registrations(
      GfsSettings settings, Servers servers, Locations locations, Leases leases, Address self) {
    this.settings = settings;
    this.servers = servers;
    this.locations = locations;
    this.leases = leases;
    this.self = self;
  }

  public void register(Turn turn, Register part) {
    Server known = servers.get(part.server().node(), part.incarnation());
    if (part.part() < 0 && known != null && -part.part() <= known.round) {
      turn.send(known.address, new Registered(self, known.incarnation));
      return;
    }
    Joining one = part.part() < 0 || (part.part() == 0 && part.last()) ? begin(part, known) : null;
    if (one == null) {
      return;
    }
    one.heardNanos = turn.nanos();
    if (part.part() < 0) {
      offered(turn, one, -part.part());
    } else {
      take(turn, one, part.replicas(), /* last= */ true);
    }
    askMore(turn);
  }

  /** Null unless this very incarnation registers. */
  private Joining get(String node, long incarnation) {
    Joining one = joining.get(node);
    return one == null || one.server.incarnation != incarnation ? null : one;
  }

  /** A registration may come again and late: it adds to what this incarnation has told since. */
  private Joining begin(Register part, Server known) {
    String node = part.server().node();
    if (get(node, part.incarnation()) == null) {
      end(joining.get(node));
      Server server =
          known == null ? servers.create(part.server(), part.incarnation(), part.rack()) : known;
      if (server != null) {
        joining.put(node, new Joining(server));
      }
    }
    return joining.get(node);
  }

  private void offered(Turn turn, Joining one, int round) {
    if (round > one.round) {
      one.round = round;
      one.after = Long.MIN_VALUE;
      asked.remove(one);
    }
    if (!asked.contains(one)) {
      waiting.add(one);
    }
    // Without an answer some chunkservers would send all their replicas unasked.
    turn.send(
        one.server.address,
        new ReportWanted(self, one.server.incarnation, one.round, one.after, 0));
  }

  public void report(Turn turn, Report part) {
    Joining one = get(part.server(), part.incarnation());
    if (one == null || part.round() != one.round || part.after() != one.after) {
      return;
    }
    one.heardNanos = turn.nanos();
    one.after = part.upTo();
    // Parts begin small, so that small clusters and simulations register as large ones do.
    one.max = Math.min(GfsLimits.REPORT_PART, 4 * one.max);
    boolean last = part.upTo() == Long.MAX_VALUE;
    if (last) {
      one.server.round = one.round;
    } else if (asked.contains(one)) {
      ask(turn, one);
    }
    take(turn, one, part.replicas(), last);
    askMore(turn);
  }

  private void take(Turn turn, Joining one, List<ReplicaReport> replicas, boolean last) {
    Server server = one.server;
    for (ReplicaReport replica : replicas) {
      ChunkEntry chunk = turn.state().chunk(replica.handle());
      ReplicaReport kept =
          chunk == null || server.registered ? replica : tornIfShort(turn.state(), chunk, replica);
      server.keep(kept);
      if (chunk != null) {
        Numbering.acceptHigherVersion(turn, chunk, server.node(), kept);
      } else if (!turn.state().hasGiven(replica.handle())) {
        one.foreign++;
      }
      if (chunk == null || kept.torn() || kept.version() < chunk.settled()) {
        one.odd.add(replica.handle());
      }
    }
    if (!last) {
      locations.reportsGoOn(turn);
      return;
    }
    if (!server.registered) {
      servers.admit(server, turn.nanos());
      leases.endAllOf(server.node());
    }
    server.unknownReplicas = settings.names().deleteUnknownReplicas() ? 0 : one.foreign;
    if (server.unknownReplicas > 0) {
      LOG.warn(
          "{} has {} replicas of chunks that the master's journal has never had, so that is a new"
              + " one or an older copy. Bring back the latest journal, or free their room with"
              + " troupe.gfs.master.delete-unknown-replicas = on",
          server.node(),
          one.foreign);
    }
    servers.changed(one.odd);
    end(one);
    turn.send(server.address, new Registered(self, server.incarnation));
  }

  /**
   * A replica whose two files have lost the same end looks whole to its chunkserver. Taken for
   * torn, it gets a new version, which leaves it behind if it still lacks bytes of its file.
   */
  private static ReplicaReport tornIfShort(
      Metadata state, ChunkEntry chunk, ReplicaReport replica) {
    return replica.length() < state.names().file(chunk.fileId()).minLength(chunk.index())
        ? new ReplicaReport(replica.handle(), replica.version(), replica.length(), true)
        : replica;
  }

  private void end(Joining one) {
    if (one != null) {
      joining.remove(one.server.node());
      asked.remove(one);
      waiting.remove(one);
      if (!one.server.registered) {
        one.server.drop();
      }
    }
  }

  private void askMore(Turn turn) {
    while (asked.size() < AT_ONCE && !waiting.isEmpty()) {
      Joining next = waiting.iterator().next();
      waiting.remove(next);
      if (turn.nanos() - next.heardNanos <= settings.master().suspectAfter().toNanos()) {
        asked.add(next);
        ask(turn, next);
      }
    }
  }

  private void ask(Turn turn, Joining one) {
    one.askedNanos = turn.nanos();
    turn.send(
        one.server.address,
        new ReportWanted(self, one.server.incarnation, one.round, one.after, one.max));
  }

  /** Who does not answer lets others go first, and is asked for the same part again. */
  public void tick(Turn turn) {
    for (Joining one : new ArrayList<>(asked)) {
      if (turn.nanos() - one.askedNanos > settings.heartbeat().toNanos() / 2) {
        asked.remove(one);
        waiting.add(one);
      }
    }
    for (Joining one : new ArrayList<>(joining.values())) {
      if (turn.nanos() - one.heardNanos > settings.master().missingAfter().toNanos()) {
        end(one);
      }
    }
    askMore(turn);
  }

  /** The master has dropped this incarnation, and what it had reported with it. */
  public void dropped(Server server) {
    end(get(server.node(), server.incarnation));
  }
}
