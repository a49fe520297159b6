package dev.troupe.replicated;

import dev.troupe.journal.JournalException;
import dev.troupe.replicated.GroupMessage.Active;
import dev.troupe.replicated.GroupMessage.Claim;
import dev.troupe.replicated.GroupMessage.FindActive;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.Patterns;

/**
 * Which revision of the group's commands its members have. A member stops at a command that it does
 * not know, so {@link GroupMessage.IndexSlices} waits until all have revision 2.
 *
 * <p>The group's state has the answer, so a member that is down later holds nothing up. A revision
 * is stored as the term of a {@link Claim}, under a name that no singleton can have: members of all
 * versions keep the greatest. Any thread may call.
 */
final class Revisions {
  private static final long REVISION = 2;
  private static final String OF_GROUP = "revision/";

  private final ReplicatedGroup group;
  private volatile boolean inUse;

  Revisions(ReplicatedGroup group) {
    this.group = group;
  }

  /** Notes that this member has the revision. */
  CompletionStage<GroupMessage> announce(String member) {
    return note(OF_GROUP + member, group.settings().memberTimeout());
  }

  /** Lets the group use the revision if all these members have it. */
  CompletionStage<Boolean> useIfAllHave(Collection<String> members) {
    Duration limit = group.settings().memberTimeout();
    return lagging(members, limit)
        .thenCompose(
            lagging ->
                lagging.isEmpty()
                    ? note(OF_GROUP, limit).thenApply(noted -> remember(true))
                    : CompletableFuture.completedFuture(false));
  }

  CompletionStage<Boolean> isInUse(Duration limit) {
    return has(OF_GROUP, limit).thenApply(this::remember);
  }

  /** As far as this node has heard. */
  boolean isKnownInUse() {
    return inUse;
  }

  private boolean remember(boolean used) {
    if (used) {
      inUse = true;
    }
    return used;
  }

  /** Fails if the group does not use the revision within the operation timeout. */
  CompletionStage<Done> require(String feature) {
    long deadline =
        group.setup.clock().monotonicNanos() + group.settings().operationTimeout().toNanos();
    return inUse ? CompletableFuture.completedFuture(Done.done()) : await(feature, deadline);
  }

  /** Not of Void: {@link Patterns#after} never completes with null. */
  private CompletionStage<Done> await(String feature, long deadline) {
    return isInUse(group.settings().operationTimeout())
        .thenCompose(
            used -> {
              if (used) {
                return CompletableFuture.completedFuture(Done.done());
              }
              if (group.setup.clock().monotonicNanos() - deadline >= 0) {
                return refuse(feature);
              }
              return Patterns.after(
                  group.settings().checkInterval(), group.system, () -> await(feature, deadline));
            });
  }

  private CompletionStage<Done> refuse(String feature) {
    return lagging(group.voters().keySet(), group.settings().operationTimeout())
        .thenApply(
            lagging -> {
              throw new JournalException(
                  "%s needs each member of the group %s to have run this version of Troupe%s"
                      .formatted(
                          feature,
                          group.settings().group(),
                          lagging.isEmpty() ? "" : "; start or upgrade " + lagging));
            });
  }

  private CompletionStage<List<String>> lagging(Collection<String> members, Duration limit) {
    List<String> lagging = new ArrayList<>();
    CompletionStage<Void> asked = CompletableFuture.completedFuture(null);
    for (String member : members) {
      asked =
          asked
              .thenCompose(before -> has(OF_GROUP + member, limit))
              .thenAccept(
                  upgraded -> {
                    if (!upgraded) {
                      lagging.add(member);
                    }
                  });
    }
    return asked.thenApply(all -> lagging);
  }

  private CompletionStage<GroupMessage> note(String name, Duration limit) {
    return group.calls.ask(new Claim(name, "", REVISION, 0), limit);
  }

  private CompletionStage<Boolean> has(String name, Duration limit) {
    return group
        .calls
        .ask(new FindActive(name), limit)
        .thenApply(reply -> reply instanceof Active noted && noted.claim().term() >= REVISION);
  }
}
