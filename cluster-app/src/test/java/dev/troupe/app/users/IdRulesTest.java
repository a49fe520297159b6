package dev.troupe.app.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.app.users.UserChange.Kind;
import dev.troupe.mapreduce.cluster.JobPreparation;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.owner.OwnedJobRules;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Users;
import dev.troupe.net.users.Verifier;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IdRulesTest {
  private static final User ROOT = User.administrator("root", "root");
  private static final User OLD = User.of("ann", "old", Right.parse("mapreduce", true));
  private static final User NEW = User.of("ann", "new", Right.parse("mapreduce", true));
  private static final UserList FIRST = after(after(UserList.NONE, Kind.ADD, ROOT), Kind.ADD, OLD);
  private static final UserList REMOVED = after(FIRST, Kind.REMOVE, OLD);
  private static final UserList SECOND = after(REMOVED, Kind.ADD, NEW);
  private static final String ID = "ann--00000abc";

  private static UserChange withIds(UserList list, Kind kind, User user, Optional<String> id) {
    return IdRules.withIds(
        list, new UserChange(kind, List.of(user), Withdrawals.NONE, list.id()), id, 0xabc);
  }

  private static UserList after(UserList list, Kind kind, User user) {
    return UserRules.decide(
        list, withIds(list, kind, user, Optional.empty()), list.id() + (1L << 40));
  }

  private static User ann(UserList list) {
    return list.state().byName().get("ann");
  }

  @Test
  void onlyALaterUserOfANameGetsATagAndNoChangeDropsIt() {
    assertThat(ann(FIRST).id()).isEqualTo("ann");
    assertThat(ann(SECOND).id()).isEqualTo(ID);
    for (Kind kind :
        List.of(Kind.SET_RIGHTS, Kind.SET_KEYS, Kind.NEW_SECRET, Kind.DROP_OLD_SECRET)) {
      assertThat(ann(after(SECOND, kind, NEW)).id()).as("%s", kind).isEqualTo(ID);
    }
  }

  @Test
  void anAdditionThatWasDecidedBeforeTheRemovalGetsATagToo() {
    UserChange early = withIds(FIRST, Kind.ADD, NEW, Optional.empty());
    assertThat(ann(UserRules.decide(REMOVED, early, 7)).id()).isEqualTo(ID);
  }

  @Test
  void anIdFitsWhereANameDoesAndANameCannotPassForOne() {
    User longest = User.of("a".repeat(32), "s").withTag("00000abc");
    assertThat(JobOwner.of(JobPreparation.newId(Optional.of(longest.id()), "Sort")))
        .contains(longest.id());
    assertThat(User.nameIn(ID)).isEqualTo("ann");
    assertThat(after(SECOND, Kind.ADD, User.of(ID, "s")).users())
        .extracting(User::id)
        .doesNotHaveDuplicates();
  }

  @Test
  void anAdministratorCanContinueAnEarlierUserOfThatName() {
    assertThat(withIds(REMOVED, Kind.ADD, NEW, Optional.of("ann")).users()).containsExactly(NEW);
    assertThat(withIds(REMOVED, Kind.ADD, NEW, Optional.of(ID)).users().get(0).id()).isEqualTo(ID);
    assertThatThrownBy(() -> withIds(REMOVED, Kind.ADD, NEW, Optional.of("bob")))
        .hasMessageContaining("no id of a user named ann");
  }

  @Test
  void aNodeThatMissesTheRemovalStillEndsTheOldUsersJobs() {
    Users node = new Users();
    node.update(FIRST.users());
    Login owner = node.named("ann");
    node.update(SECOND.users());
    assertThat(OwnedJobRules.lostRight(owner)).contains("its user ann was removed");
    Login later = node.byToken("new").orElseThrow();
    assertThat(JobOwner.sees(later, "ann__sort-0123456789abcdef")).isFalse();
    assertThat(JobOwner.controls(later, ID + "__sort-0123456789abcdef")).isTrue();
  }

  @Test
  void aRestoreKeepsTheIdWithTheSecrets() {
    UserState saved =
        UserState.parse(UserJson.write(SECOND.users()), UserJson.write(SECOND.withdrawals()));
    assertThat(restored(UserList.NONE, saved)).contains(ann(SECOND));
    assertThat(restored(FIRST, saved)).contains(ann(SECOND));
    assertThat(restored(SECOND, FIRST.state())).contains(ann(SECOND));
    UserList renewed = after(FIRST, Kind.NEW_SECRET, User.of("ann", "hers"));
    assertThat(restored(renewed, saved).orElseThrow().secrets())
        .containsExactly(Verifier.of("ann", "hers"));
  }

  private static Optional<User> restored(UserList live, UserState saved) {
    return RestoreRules.decide(live.state(), saved).get(0).next();
  }
}
