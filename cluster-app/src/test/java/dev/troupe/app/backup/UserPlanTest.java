package dev.troupe.app.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.backup.BackupFolder.Service;
import dev.troupe.app.users.LiveUsers;
import dev.troupe.app.users.UserState;
import dev.troupe.app.users.Withdrawals;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The users that a cluster has after a restore from a folder's generations. */
class UserPlanTest {
  private static final User FIRST_ADMIN = User.administrator("admin", "first");
  private static final User ADMIN = User.administrator("admin", "second");
  private static final User OTHER_ADMIN = User.administrator("admin", "of another init");
  private static final User LEAVER = User.of("leaver", "gone", Right.parse("store", true));
  private static final User WIDE_ANN =
      new User(
          "ann", false, LEAVER.rights(), User.of("ann", "hers").secrets(), List.of("SHA256:lost"));
  private static final User ANN =
      new User("ann", false, List.of(Right.parse("store", false)), WIDE_ANN.secrets(), List.of());
  private static final UserState EMPTY = new UserState(List.of(), Withdrawals.NONE);
  private static final UserState EARLY = list(FIRST_ADMIN, WIDE_ANN, LEAVER);
  private static final UserState LATE = changed(EARLY, 1, ADMIN, ANN);
  private static final UserPlan.Request ALL = new UserPlan.Request(true, Set.of());
  private static final Instant TAKEN = Instant.parse("2027-01-01T00:00:00Z");

  @TempDir Path top;
  private final List<Generation> generations = new ArrayList<>();

  private static UserState list(User... users) {
    return new UserState(List.of(users), Withdrawals.NONE);
  }

  private static UserState changed(UserState state, long change, User... users) {
    Withdrawals made = Withdrawals.between(state.users(), List.of(users), change);
    return new UserState(List.of(users), state.withdrawals().and(made));
  }

  private static UserState unrecorded(UserState state) {
    return new UserState(state.users(), Withdrawals.UNKNOWN);
  }

  /** A state without a record is saved as release 0.4 did. */
  private Generation save(int cluster, UserState state) throws IOException {
    int number = generations.size() + 1;
    Path folder = Files.createDirectory(top.resolve("" + number));
    new UserBackup(Service.USERS.in(folder), Selection.ALL, null)
        .write(state, TAKEN.plusSeconds(number));
    if (state.withdrawals().equals(Withdrawals.UNKNOWN)) {
      Files.delete(folder.resolve("withdrawals.json.gz"));
    }
    Manifest manifest = new Manifest("" + TAKEN, cluster, List.of(), 7, Map.of(), Map.of());
    generations.add(new Generation(number, folder, Optional.of(manifest)));
    return generations.get(number - 1);
  }

  private UserPlan plan(LiveUsers live, Generation chosen, UserPlan.Request request) {
    return UserPlan.of(
        live, SavedUsers.of(generations, chosen).orElseThrow(), request, time -> true);
  }

  private UserPlan plan(UserState live, Generation chosen) {
    return plan(new LiveUsers(2, live, 0), chosen, ALL);
  }

  private static UserState after(UserState live, UserPlan plan) {
    SortedMap<String, User> users = live.byName();
    plan.changes().forEach(it -> users.compute(it.name(), (name, old) -> it.next().orElse(null)));
    return new UserState(List.copyOf(users.values()), live.withdrawals().and(plan.learned()));
  }

  private UserState restored(UserState live, Generation chosen) {
    UserState once = after(live, plan(live, chosen));
    assertThat(plan(once, chosen).changes()).as("a second restore").isEmpty();
    return once;
  }

  @Test
  void theBackupsOwnClusterKeepsItsLaterState() throws IOException {
    UserPlan plan = plan(LATE, save(1, EARLY));
    assertThat(plan.changes()).isEmpty();
    assertThat(plan.leftOut().get("leaver")).startsWith("was removed");
    UserPlan.Request insisting = new UserPlan.Request(true, Set.of("leaver"));
    assertThat(plan(new LiveUsers(2, LATE, 0), generations.get(0), insisting).changes()).isEmpty();
  }

  @Test
  void aRightThatWasGivenAgainStays() throws IOException {
    assertThat(plan(changed(LATE, 2, ADMIN, WIDE_ANN), save(1, LATE)).changes()).isEmpty();
  }

  @Test
  void aNewClusterGetsTheUsersAndKeepsItsOwnAdministrator() throws IOException {
    Generation backup = save(1, LATE);
    assertThat(restored(EMPTY, backup).users()).containsExactly(ADMIN, ANN);
    assertThat(restored(list(OTHER_ADMIN), backup).users()).containsExactly(OTHER_ADMIN, ANN);
    assertThat(UserPlan.describe(plan(EMPTY, backup).changes().get(1)))
        .isEqualTo("added with --read store; secrets: 1, SSH keys: 0");
  }

  @Test
  void aClusterThatIsBehindItsBackupLosesWhatWasWithdrawn() throws IOException {
    Generation backup = save(1, LATE);
    assertThat(restored(list(FIRST_ADMIN), backup).users()).containsExactly(ADMIN, ANN);
    assertThat(restored(EARLY, backup).users()).containsExactly(ADMIN, ANN);
    assertThat(plan(EARLY, backup).changes())
        .map(UserPlan::describe)
        .containsExactly(
            "changed; secrets ended: 1, secrets restored: 1",
            "changed; SSH keys ended: 1, --read store in place of --write store",
            "removed, since its secrets were withdrawn");
  }

  @Test
  void whereBothSidesHaveChangedAUserItKeepsWhatBothAllow() throws IOException {
    List<Right> home = List.of(Right.parse("gfs:/home/ann", true), Right.parse("store", true));
    List<Right> all = List.of(Right.parse("gfs", false), Right.parse("craq", true));
    User saved = new User("ann", false, home, User.of("ann", "new").secrets(), List.of("a", "b"));
    User live = new User("ann", false, all, WIDE_ANN.secrets(), List.of("b", "c"));
    Generation backup = save(1, changed(list(WIDE_ANN), 1, saved));

    assertThat(restored(changed(list(WIDE_ANN), 2, live), backup).users())
        .containsExactly(
            new User(
                "ann",
                false,
                List.of(Right.parse("gfs:/home/ann", false)),
                saved.secrets(),
                List.of("b")));
  }

  @Test
  void anOlderGenerationHasTheUsersOfTheNewest() throws IOException {
    Generation old = save(1, EARLY);
    save(1, LATE);
    assertThat(restored(EMPTY, old).users()).containsExactly(ADMIN, ANN);
    assertThat(plan(EMPTY, old).leftOut()).containsOnlyKeys("leaver");
  }

  @Test
  void aRestoredClusterRemembersWhatItsBackupKnew() throws IOException {
    UserState restored = restored(EMPTY, save(1, LATE));
    generations.set(0, save(1, EARLY));
    generations.remove(1);
    assertThat(plan(restored, generations.get(0)).changes()).isEmpty();
  }

  @Test
  void aSuccessorsGenerationCountsAndAStrangersDoesNot() throws IOException {
    Generation old = save(1, EARLY);
    save(2, list(OTHER_ADMIN));
    assertThat(restored(EMPTY, old).users()).isEqualTo(EARLY.users());
    save(3, LATE);
    assertThat(restored(EMPTY, old).users()).containsExactly(ADMIN, ANN);
  }

  @Test
  void aRestoreOfOtherServicesOnlyEndsAccess() throws IOException {
    Generation backup = save(1, LATE);
    UserState seed = list(FIRST_ADMIN);
    UserState first =
        after(seed, plan(new LiveUsers(2, seed, 0), backup, new UserPlan.Request(false, Set.of())));
    assertThat(first.users()).containsExactly(ADMIN);
    assertThat(restored(first, backup).users()).containsExactly(ADMIN, ANN);
  }

  @Test
  void generationsWithoutARecordShowTheirDifference() throws IOException {
    Generation old = save(1, unrecorded(EARLY));
    save(1, unrecorded(LATE));
    assertThat(restored(EARLY, old).users()).containsExactly(ADMIN, ANN);
    assertThat(restored(EMPTY, old).users()).containsExactly(ADMIN, ANN);
  }

  @Test
  void aClusterWithoutARecordTakesOnlyTheUsersThatTheOperatorNames() throws IOException {
    Generation backup = save(1, unrecorded(EARLY));
    LiveUsers live = new LiveUsers(2, unrecorded(LATE), 0);
    assertThat(plan(live, backup, ALL).changes()).isEmpty();
    assertThat(plan(live, backup, ALL).leftOut().get("leaver")).contains("--add-users leaver");
    UserPlan vouched = plan(live, backup, new UserPlan.Request(true, Set.of("leaver")));
    assertThat(after(live.state(), vouched).users()).containsExactly(ADMIN, ANN, LEAVER);
  }

  @Test
  void withoutARecordASeedEndsOnlyIfItIsOlderThanTheBackup() throws IOException {
    Generation backup = save(1, unrecorded(LATE));
    LiveUsers anew = new LiveUsers(2, list(FIRST_ADMIN), TAKEN.getEpochSecond() - 60);
    assertThat(after(anew.state(), plan(anew, backup, ALL)).users()).containsExactly(ADMIN, ANN);
    UserState brokenOff = anew.state().knowing(plan(anew, backup, ALL).learned());
    assertThat(restored(brokenOff, backup).users()).containsExactly(ADMIN, ANN);
    LiveUsers other = new LiveUsers(2, list(OTHER_ADMIN), TAKEN.getEpochSecond() + 60);
    assertThat(after(other.state(), plan(other, backup, ALL)).users())
        .containsExactly(OTHER_ADMIN, ANN);
  }

  @Test
  void aDamagedLaterGenerationLeavesAllInDoubt() throws IOException {
    Generation old = save(1, EARLY);
    Files.writeString(save(1, LATE).folder().resolve("withdrawals.json.gz"), "damaged");
    assertThat(plan(EMPTY, old).changes()).isEmpty();
    assertThat(plan(EMPTY, old).leftOut().get("leaver")).contains("generation 2", "--add-users");
  }
}
