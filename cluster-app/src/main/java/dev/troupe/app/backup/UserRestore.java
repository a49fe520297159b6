package dev.troupe.app.backup;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.routes.CommandUser;
import dev.troupe.app.users.Credential;
import dev.troupe.app.users.LiveUsers;
import dev.troupe.app.users.RestoreRules.Step;
import dev.troupe.app.users.UserChange;
import dev.troupe.app.users.UsersClient;
import dev.troupe.app.users.Withdrawals;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Verifier;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Carries out a {@link UserPlan} before any data come. A change that would end the command's own
 * login waits for {@link #close}.
 */
final class UserRestore implements Closeable {
  private final SavedUsers saved;
  private final UserPlan.Request request;
  private final LiveCluster cluster;
  private final BackupListener outcome;
  private final Consumer<String> notes;
  private final UsersClient client;

  /** The change of the command's own user, with what the cluster learns by it. */
  private record Postponed(Step step, Withdrawals learned) {}

  private Optional<Postponed> postponed = Optional.empty();

  /** Changes nothing yet. It fails for anybody but an administrator. */
  UserRestore(
      SavedUsers saved,
      UserPlan.Request request,
      LiveCluster cluster,
      BackupListener outcome,
      Consumer<String> notes)
      throws IOException {
    this.saved = saved;
    this.request = request;
    this.cluster = cluster;
    this.outcome = outcome;
    this.notes = notes;
    this.client = new UsersClient(cluster.known());
    LiveUsers live = client.live();
    boolean neverHadUsers =
        !cluster.offers(BackupFolder.Service.USERS)
            && live.state().withdrawals().entries().isEmpty();
    UserPlan plan = plan(live);
    if (request.adds() && saved.demandsLogin() && neverHadUsers && plan.changes().isEmpty()) {
      plan.leftOut().forEach((name, why) -> notes.accept("user " + name + ": " + why));
      throw CommandFailure.failed(
          "none of the backup's users can come back, so its data would be open to all; nothing was written. Run `troupe users add` first");
    }
  }

  private UserPlan plan(LiveUsers live) {
    return UserPlan.of(live, saved, request, cluster::beganAfter);
  }

  void begin() throws IOException {
    LiveUsers live = client.live();
    UserPlan plan = plan(live);
    Optional<Step> own = plan.changes().stream().filter(this::endsOwnLogin).findFirst();
    List<Step> now = plan.changes().stream().filter(it -> !own.equals(Optional.of(it))).toList();
    // After a kill, the next run needs a complete record to decide about that user.
    commit(live, now, own.isPresent() ? plan.learned().withComplete(true) : plan.learned());
    postponed = own.map(step -> new Postponed(step, plan.learned()));
    if (own.isPresent()) {
      notes.accept(
          "this command's own login was withdrawn, and ends with the restore; further commands need a current one: "
              + CommandUser.HINT);
    }
    plan.leftOut().forEach((name, why) -> outcome.leftOut("user " + name, why));
    if (plan.presumes()) {
      notes.accept(
          "the backup records no withdrawals and lacks the secret of users.seed, which is older, so that secret ends; "
              + "`troupe users` on a voter, under the node's account, gives a new one");
    }
  }

  private boolean endsOwnLogin(Step step) {
    Optional<Credential> caller = client.caller().filter(it -> it.name().equals(step.name()));
    return caller.isPresent()
        && step.live().isPresent()
        && step.next()
            .filter(User::admin)
            .filter(it -> it.secrets().contains(Verifier.of(it.name(), caller.get().secret())))
            .isEmpty();
  }

  private void commit(LiveUsers live, List<Step> steps, Withdrawals learned) throws IOException {
    if (steps.isEmpty() && live.state().withdrawals().includes(learned)) {
      return;
    }
    boolean onlyAdds = steps.stream().allMatch(step -> step.live().isEmpty());
    List<User> users =
        steps.stream()
            .map(
                it -> it.next().orElse(new User(it.name(), false, List.of(), List.of(), List.of())))
            .toList();
    UserChange.Kind kind = onlyAdds ? UserChange.Kind.RESTORE : UserChange.Kind.REPLACE;
    List<String> changed = client.change(new UserChange(kind, users, learned, live.id()), notes);
    for (Step step : steps) {
      if (step.next().isEmpty() || changed.contains(step.name())) {
        outcome.changed("user " + step.name(), UserPlan.describe(step));
      } else {
        outcome.leftOut("user " + step.name(), "the name has been taken meanwhile");
      }
    }
  }

  /** Also after a failure, since some data may be there. */
  @Override
  public void close() throws IOException {
    if (postponed.isEmpty()) {
      return;
    }
    LiveUsers live = client.live();
    Step step = postponed.get().step();
    boolean unchanged = live.state().users().contains(step.live().orElseThrow());
    commit(live, unchanged ? List.of(step) : plan(live).changes(), postponed.get().learned());
  }
}
