package dev.troupe.app.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.app.users.UserChange.Kind;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Verifier;
import java.util.List;
import org.junit.jupiter.api.Test;

class UserRulesTest {
  private static final User ANN = User.administrator("ann", "first");
  private static final User BOB = User.of("bob", "second", Right.parse("gfs:/b", true));
  private static final UserList SEED = UserList.seed(new Credential("ann", "first").seed());
  private static final UserList BOTH = after(SEED, Kind.ADD, BOB);

  private static UserList after(UserList list, Kind kind, User... users) {
    return UserRules.decide(list, new UserChange(kind, List.of(users)), UserList.FIRST_DRAWN_ID);
  }

  @Test
  void aSeedCountsOnlyBeforeTheFirstUser() {
    assertThat(UserRules.seeded(UserList.BLANK, SEED).users()).containsExactly(ANN);
    assertThat(UserRules.seeded(UserList.NONE, SEED)).isEqualTo(SEED);
    assertThat(UserRules.seeded(SEED, UserList.NONE)).isEqualTo(SEED);
    assertThat(UserRules.seeded(after(SEED, Kind.REMOVE_AND_OPEN, ANN), SEED).users()).isEmpty();
  }

  @Test
  void aFullListRefusesMore() {
    User large = new User("eve", false, List.of(), List.of(), List.of("k".repeat(600_000)));
    assertThatThrownBy(() -> after(BOTH, Kind.ADD, large)).hasMessageContaining("full");
  }

  @Test
  void aListPrintsNoSecret() {
    Verifier secret = ANN.secrets().get(0);
    assertThat(BOTH.toString()).doesNotContain(secret.s3Secret(), secret.digestMd5());
  }

  @Test
  void onlyAnExplicitWishOpensTheCluster() {
    UserList one = after(BOTH, Kind.REMOVE, ANN);
    assertThatThrownBy(() -> after(one, Kind.REMOVE, BOB)).hasMessageContaining("--open");
    assertThat(after(UserList.BLANK, Kind.RESTORE).open()).isFalse();
    assertThat(after(one, Kind.REMOVE_AND_OPEN, BOB).open()).isTrue();
  }

  @Test
  void neitherAThirdSecretNorARestoreEndsASecretInUse() {
    User renewed = User.of("bob", "new");
    UserList two = after(BOTH, Kind.NEW_SECRET, renewed);
    assertThatThrownBy(() -> after(two, Kind.NEW_SECRET, BOB)).hasMessageContaining("two secrets");
    assertThat(after(two, Kind.RESTORE, ANN, BOB)).isEqualTo(two);
    assertThat(after(two, Kind.DROP_OLD_SECRET, BOB).users())
        .contains(new User("bob", false, BOB.rights(), renewed.secrets(), List.of()));
  }

  @Test
  void theRecordOfWithdrawalsIsBoundedAndSaysWhenItIsIncomplete() {
    UserList list = BOTH;
    for (int i = 0; i <= Withdrawals.MAX_ENTRIES; i++) {
      assertThat(list.withdrawals().complete()).isTrue();
      User keys = new User("bob", false, List.of(), List.of(), List.of("key" + i));
      list = UserRules.decide(list, new UserChange(Kind.SET_KEYS, List.of(keys)), 10L + i);
    }
    assertThat(list.withdrawals().entries()).hasSize(Withdrawals.MAX_ENTRIES);
    assertThat(list.withdrawals().complete()).isFalse();
  }

  @Test
  void aListOfTheLastReleaseHasNoRecordUnlessItIsUnchanged() {
    assertThat(new UserList(Long.MAX_VALUE / 4, BOTH.users(), false, null).withdrawals())
        .isEqualTo(Withdrawals.UNKNOWN);
    assertThat(new UserList(SEED.id(), SEED.users(), false, null)).isEqualTo(SEED);
    assertThat(new UserList(1, List.of(), true, null)).isEqualTo(UserList.NONE);
  }

  @Test
  void aRestoreReplacesOnlyTheListThatItHasRead() {
    List<User> noAnn = List.of(new User("ann", false, List.of(), List.of(), List.of()));
    UserChange change = new UserChange(Kind.REPLACE, noAnn, Withdrawals.NONE, SEED.id());
    assertThatThrownBy(() -> UserRules.decide(BOTH, change, 9)).hasMessageContaining("meanwhile");
    assertThat(UserRules.decide(SEED, change, 9)).isEqualTo(new UserList(9, List.of(), false));
  }

  @Test
  void aTruncatedListIsRefusedWithoutBeingQuoted() {
    String text = UserJson.write(BOTH.users());
    assertThat(text).doesNotContain("first", "second");
    for (int end = 0; end < text.length(); end += 13) {
      String part = text.substring(0, end);
      assertThatThrownBy(() -> UserList.seed(part))
          .hasMessage("this is not the JSON of Troupe's users");
    }
  }
}
