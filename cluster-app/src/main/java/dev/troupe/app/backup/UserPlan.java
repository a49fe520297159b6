package dev.troupe.app.backup;

import dev.troupe.app.users.LiveUsers;
import dev.troupe.app.users.RestoreRules;
import dev.troupe.app.users.RestoreRules.Step;
import dev.troupe.app.users.RestoreRules.Verdict;
import dev.troupe.app.users.UserState;
import dev.troupe.app.users.Withdrawals;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * One restore's changes to the users, with their descriptions.
 *
 * @param changes the steps that add, change or remove a user
 * @param leftOut by name, why the backup's user does not come back
 * @param learned what the cluster records with the changes
 * @param presumes the seed file's secrets count as withdrawn, although no record says so
 */
record UserPlan(
    List<Step> changes, Map<String, String> leftOut, Withdrawals learned, boolean presumes) {

  /**
   * The operator's choices.
   *
   * @param adds false if the users are not among the chosen services, so that access only ends
   * @param vouched the users to add even if they may have been removed
   */
  record Request(boolean adds, Set<String> vouched) {}

  /** Takes whether all of the cluster's data are younger than a time. */
  static UserPlan of(
      LiveUsers live, SavedUsers saved, Request request, Predicate<Instant> beganAfter) {
    UserState state = saved.state();
    boolean presumes = false;
    if (!state.withdrawals().complete()
        && live.wasSeedAt(saved.taken())
        && beganAfter.test(saved.taken())) {
      // These folders are older than the backup, and their data younger: they have started anew.
      Withdrawals seen = Withdrawals.between(live.state().users(), state.users(), live.id());
      presumes = seen.entries().stream().anyMatch(it -> !it.secrets().isEmpty());
      state = state.knowing(seen);
    }
    List<Step> changes = new ArrayList<>();
    Map<String, String> leftOut = new TreeMap<>();
    saved.removed().forEach(name -> leftOut.put(name, "a later generation knows of the removal"));
    for (Step step : RestoreRules.decide(live.state(), state)) {
      Optional<String> obstacle = obstacle(step, live, saved, request);
      obstacle.ifPresent(why -> leftOut.put(step.name(), why));
      if (obstacle.isEmpty()
          && step.verdict() != Verdict.KEEP
          && (request.adds() || step.live().isPresent())) {
        changes.add(step);
      }
    }
    boolean takesUsers = request.adds() && !changes.isEmpty();
    Withdrawals known = state.withdrawals();
    return new UserPlan(
        changes,
        request.adds() ? leftOut : Map.of(),
        known.withComplete(known.complete() || !takesUsers),
        presumes);
  }

  private static Optional<String> obstacle(
      Step step, LiveUsers live, SavedUsers saved, Request request) {
    if (step.verdict() == Verdict.WITHDRAWN) {
      return Optional.of(
          "was removed, or its secrets were replaced; `troupe users add` makes a new one");
    } else if (step.live().isPresent()) {
      return step.saved()
          .filter(it -> step.verdict() == Verdict.KEEP && !it.equals(step.live().get()))
          .map(
              it ->
                  "the cluster's user of this name differs, and stays as it is"
                      + (it.id().equals(step.live().get().id())
                              && !RestoreRules.areOne(
                                  it, step.live().get(), live.state().withdrawals())
                          ? "; what the backup's ACLs and owners give to "
                              + it.id()
                              + " now holds for that user"
                          : ""));
    } else if (request.vouched().contains(step.name())) {
      return Optional.empty();
    }
    String ofCluster =
        live.state().withdrawals().complete()
            ? "a user of this name was changed or removed after the backup"
            : "the cluster has no record of earlier removals";
    return Optional.ofNullable(
            step.verdict() == Verdict.IN_DOUBT ? ofCluster : saved.doubts().get(step.name()))
        .map(
            why ->
                "may have lost its access: %s; `--only users --add-users %s` adds it with the backup's rights and SSH keys, also withdrawn ones"
                    .formatted(why, step.name()));
  }

  /** Says what one of the changes does. */
  static String describe(Step step) {
    if (step.next().isEmpty()) {
      return "removed, since its secrets were withdrawn";
    }
    User next = step.next().get();
    if (step.live().isEmpty()) {
      return "added with %s; secrets: %s, SSH keys: %s"
          .formatted(rights(next), next.secrets().size(), next.sshKeys().size());
    }
    User was = step.live().get();
    List<String> parts = new ArrayList<>();
    count(parts, "secrets ended", was.secrets(), next.secrets());
    count(parts, "secrets restored", next.secrets(), was.secrets());
    count(parts, "SSH keys ended", was.sshKeys(), next.sshKeys());
    count(parts, "SSH keys restored", next.sshKeys(), was.sshKeys());
    if (!rights(was).equals(rights(next))) {
      parts.add(rights(next) + " in place of " + rights(was));
    }
    return "changed; "
        + (parts.isEmpty() ? "secrets in the backup's order" : String.join(", ", parts));
  }

  private static void count(List<String> parts, String what, List<?> these, List<?> except) {
    long count = these.stream().filter(it -> !except.contains(it)).count();
    if (count > 0) {
      parts.add(what + ": " + count);
    }
  }

  private static String rights(User user) {
    List<String> options = new ArrayList<>(user.admin() ? List.of("--admin") : List.of());
    for (Right right : user.rights()) {
      options.add((right.write() ? "--write " : "--read ") + right.scope());
    }
    return options.isEmpty() ? "no rights" : String.join(" ", options);
  }
}
