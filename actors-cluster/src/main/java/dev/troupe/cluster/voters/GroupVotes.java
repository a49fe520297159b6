package dev.troupe.cluster.voters;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.GroupAdmin;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.annotation.InternalApi;

/**
 * One group's members, with the pure rule for which change it can commit.
 *
 * @param present the members that run and have the log
 */
@InternalApi
public record GroupVotes(String group, Configuration members, Set<String> present) {

  /** Done if the voters after the change have a majority. */
  public Handover allow(Set<String> added, Set<String> removed) {
    Set<String> after = new TreeSet<>(members.voters().keySet());
    after.removeAll(removed);
    after.addAll(added);
    if (after.isEmpty()) {
      return Handover.refused("the group " + group + " cannot be without voters");
    }
    // A leader would append the change all the same, and could commit nothing after it.
    List<String> away = after.stream().filter(it -> !present.contains(it)).toList();
    return 2 * away.size() < after.size()
        ? Handover.DONE
        : Handover.waiting(
            "the voters that stay in the group %s are no majority while %s is away"
                .formatted(group, String.join(" and ", away)));
  }

  /** Asks one group after the other for a change, until one has not committed it. */
  public static CompletionStage<Handover> changeEach(
      List<String> groups, Function<String, CompletionStage<GroupAdmin.Reply>> change) {
    if (groups.isEmpty()) {
      return CompletableFuture.completedFuture(Handover.DONE);
    }
    return change
        .apply(groups.get(0))
        .thenCompose(
            reply ->
                reply instanceof GroupAdmin.Done
                    ? changeEach(groups.subList(1, groups.size()), change)
                    : CompletableFuture.completedFuture(
                        Handover.waiting("the group " + groups.get(0) + " answers " + reply)));
  }
}
