package dev.troupe.shards.node;

import dev.troupe.raft.RaftStatus;
import dev.troupe.shards.Shards;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides when this node hands the lead of a group to one that leads at least two fewer. */
final class LeaderSpreading {
  /** A node that has just come back is slow, and may fail again. */
  private static final long STEADY_NANOS = Duration.ofSeconds(2).toNanos();

  private static final long MAX_LAG = 1_000;

  record Handover(String group, String to) {}

  private final String self;
  private Optional<Handover> planned = Optional.empty();
  private long plannedAt;

  LeaderSpreading(String self) {
    this.self = self;
  }

  /**
   * @param own this node's members of groups that have shards
   * @param leaders of all groups that have shards
   */
  Optional<Handover> next(List<RaftStatus> own, List<Optional<String>> leaders, long now) {
    Optional<Handover> wanted = wanted(own, leaders);
    if (!wanted.equals(planned)) {
      planned = wanted;
      plannedAt = now;
    } else if (now - plannedAt > STEADY_NANOS) {
      planned = Optional.empty();
      return wanted;
    }
    return Optional.empty();
  }

  /** The first group stays where it is, as an operator may have put it there. */
  private Optional<Handover> wanted(List<RaftStatus> own, List<Optional<String>> leaders) {
    int here = Collections.frequency(leaders, Optional.of(self));
    return own.stream()
        .filter(one -> !leaders.contains(Optional.<String>empty()))
        .filter(one -> !one.group().equals(Shards.FIRST_GROUP))
        .flatMap(one -> upToDate(one).map(name -> new Handover(one.group(), name)))
        .filter(one -> Collections.frequency(leaders, Optional.of(one.to())) < here - 1)
        .findFirst();
  }

  static Stream<String> upToDate(RaftStatus own) {
    return own.leading().stream()
        .flatMap(leading -> leading.followers().entrySet().stream())
        .filter(
            one ->
                one.getValue().lag() < MAX_LAG && one.getValue().silentNanos() < STEADY_NANOS / 2)
        .map(Map.Entry::getKey)
        .filter(own.configuration()::isVoter);
  }
}
