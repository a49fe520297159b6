package dev.troupe.shards;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.MemberAddresses;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.RaftStatus.RoleName;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives the store's further groups the members of the first, and spreads their leaders. */
final class GroupUpkeep {
  private static final Logger LOG = LoggerFactory.getLogger(GroupUpkeep.class);
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /** A node that has just come back is slow, and may fail again. */
  private static final long STEADY_NANOS = Duration.ofSeconds(2).toNanos();

  private static final long MOST_LAG = 1_000;

  private final Raft raft;
  private final String self;
  private final MemberAddresses addresses;
  private final boolean spreads;
  private final Set<String> changing = ConcurrentHashMap.newKeySet();
  private Optional<Handover> planned = Optional.empty();
  private long plannedAt;

  private record Handover(String group, String to) {}

  GroupUpkeep(Raft raft, String self, MemberAddresses addresses, boolean spreads) {
    this.raft = raft;
    this.self = self;
    this.addresses = addresses;
    this.spreads = spreads;
  }

  /** {@code joined} are the groups that have shards. */
  synchronized void step(RaftStatus first, List<RaftStatus> others, List<String> joined) {
    others.forEach(own -> follow(first, own));
    Optional<Handover> wanted =
        handover(
            Stream.concat(Stream.of(first), others.stream())
                .filter(own -> spreads && joined.contains(own.group()))
                .toList());
    if (!wanted.equals(planned)) {
      planned = wanted;
      plannedAt = System.nanoTime();
    } else if (wanted.isPresent() && System.nanoTime() - plannedAt > STEADY_NANOS) {
      planned = Optional.empty();
      Handover next = wanted.get();
      change(
          next.group(),
          "the lead to " + next.to(),
          () -> raft.transferLeadership(next.group(), Optional.of(next.to()), LIMIT));
    }
  }

  /**
   * The first group's leader knows its members best; where it has no say, this group's leader acts.
   */
  private void follow(RaftStatus first, RaftStatus own) {
    Configuration wanted = first.configuration();
    Configuration now = own.configuration();
    boolean decides =
        first
            .leader()
            .map(name -> now.isVoter(name) ? name.equals(self) : own.role() == RoleName.LEADER)
            .orElse(false);
    boolean settled =
        Stream.of(wanted, now)
            .noneMatch(one -> one.isEmpty() || one.isJoint() || addresses.hasMoved(one.members()));
    if (decides && settled && own.leader().isPresent() && !now.voters().equals(wanted.voters())) {
      change(
          own.group(),
          "voters " + wanted.voters(),
          () -> raft.changeMembers(own.group(), wanted.voters(), Map.of(), LIMIT));
    }
  }

  /** The first group stays where it is, as an operator may have put it there. */
  private Optional<Handover> handover(List<RaftStatus> groups) {
    List<String> leaders = groups.stream().flatMap(own -> own.leader().stream()).toList();
    int here = Collections.frequency(leaders, self);
    return groups.stream()
        .filter(own -> leaders.size() == groups.size() && !own.group().equals(Shards.FIRST_GROUP))
        .flatMap(own -> upToDate(own).map(name -> new Handover(own.group(), name)))
        .filter(one -> Collections.frequency(leaders, one.to()) < here - 1)
        .findFirst();
  }

  private static Stream<String> upToDate(RaftStatus own) {
    return own.leading().stream()
        .flatMap(leading -> leading.followers().entrySet().stream())
        .filter(
            one ->
                one.getValue().lag() < MOST_LAG && one.getValue().silentNanos() < STEADY_NANOS / 2)
        .map(Map.Entry::getKey)
        .filter(own.configuration()::isVoter);
  }

  private void change(
      String group, String what, Supplier<CompletionStage<GroupAdmin.Reply>> change) {
    if (changing.add(group)) {
      change
          .get()
          .whenComplete(
              (reply, failure) -> {
                LOG.info(
                    "{} for the group {}: {}",
                    what,
                    group,
                    failure == null ? reply : failure.toString());
                changing.remove(group);
              });
    }
  }
}
