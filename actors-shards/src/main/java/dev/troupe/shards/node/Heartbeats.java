package dev.troupe.shards.node;

import dev.troupe.shards.node.HostMessage.Heartbeat;
import dev.troupe.shards.node.HostMessage.Leader;
import dev.troupe.shards.node.HostMessage.Usage;
import dev.troupe.shards.node.HostMessage.View;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.shards.protocol.Hosting.Health;
import dev.troupe.shards.protocol.Hosting.Node;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The latest heartbeat of each node at one voter, and what follows from them. */
final class Heartbeats {
  static final Duration DOWN_AFTER = Duration.ofSeconds(5);

  private record Heard(Heartbeat beat, long nanos) {}

  private final String self;
  private final long replaceAfter;
  private final Map<String, Heard> byName = new TreeMap<>();

  /** Since when this voter knows that the store is spread, and has not stood still. */
  private Optional<Long> listeningSince = Optional.empty();

  private long lastTick;

  Heartbeats(String self, Duration replaceAfter) {
    this.self = self;
    this.replaceAfter = replaceAfter.toNanos();
  }

  void add(Heartbeat beat, long now) {
    byName.put(beat.name(), new Heard(beat, now));
  }

  void tick(Hosting hosting, long now) {
    byName.values().removeIf(heard -> now - heard.nanos() > replaceAfter);
    if (hosting.spread()
        && (listeningSince.isEmpty() || now - lastTick > DOWN_AFTER.toNanos() / 2)) {
      listeningSince = Optional.of(now);
    }
    lastTick = now;
  }

  private Stream<Heartbeat> within(long nanos, long now) {
    return byName.values().stream().filter(heard -> now - heard.nanos() <= nanos).map(Heard::beat);
  }

  View view(Hosting hosting, Optional<byte[]> state, long now) {
    SortedMap<String, String> addresses = new TreeMap<>();
    within(DOWN_AFTER.toNanos(), now).forEach(beat -> addresses.put(beat.name(), beat.address()));
    SortedMap<String, Leader> leaders = new TreeMap<>();
    within(VoterReports.FRESH_NANOS, now)
        .forEach(
            beat ->
                beat.leads()
                    .forEach(
                        (group, term) ->
                            leaders.merge(group, new Leader(beat.name(), term), Leader::later)));
    Optional<Usage> usage =
        within(DOWN_AFTER.toNanos(), now)
            .filter(beat -> holdsKeys(beat.name(), hosting))
            .map(Heartbeat::usage)
            .reduce(Usage::and);
    return new View(self, addresses, leaders, usage, state);
  }

  private static boolean holdsKeys(String name, Hosting hosting) {
    Node node = hosting.nodes().get(name);
    return node != null && (node.votes() || !hosting.groupsOn(name).isEmpty());
  }

  /** The nodes of a spread store, as the controller should have them. */
  SortedMap<String, Node> nodes(Hosting hosting, Map<String, String> voters, long now) {
    SortedMap<String, Node> nodes = new TreeMap<>();
    voters.forEach((name, at) -> nodes.put(name, new Node(at, true, true, Health.DOWN, false)));
    nodes.putAll(hosting.nodes());
    nodes.replaceAll(
        (name, old) ->
            new Node(
                old.address(),
                voters.containsKey(name),
                old.offers(),
                ifSilent(name, old.health(), now),
                false));
    within(DOWN_AFTER.toNanos(), now)
        .filter(beat -> beat.offers() || nodes.containsKey(beat.name()))
        .forEach(
            beat -> {
              boolean votes = voters.containsKey(beat.name());
              // A removed voter loses sight of the controller, so it could not lead a group.
              boolean offers = beat.offers() && beat.votes() == votes;
              nodes.put(beat.name(), new Node(beat.address(), votes, offers, Health.UP, false));
            });
    return nodes;
  }

  /** A voter that has just started or thawed knows no better than the record. */
  private Health ifSilent(String name, Health recorded, long now) {
    Heard last = byName.get(name);
    long listened = now - listeningSince.orElse(now);
    long silence = last == null ? listened : Math.min(listened, now - last.nanos());
    if (silence <= DOWN_AFTER.toNanos() || recorded == Health.LOST) {
      return recorded;
    }
    return silence > replaceAfter ? Health.LOST : Health.DOWN;
  }
}
