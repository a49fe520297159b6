package dev.troupe.app.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.app.users.UserChange.Kind;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserRulesTest {
  private static final User ANN = User.administrator("ann", "first");
  private static final User BOB = User.of("bob", "second", Right.parse("gfs:/b", true));
  private static final UserList BOTH = after(UserList.seed(ANN), Kind.ADD, BOB);

  private static UserList after(UserList list, Kind kind, User... users) {
    return list.merge(UserRules.decide(list, new UserChange(kind, List.of(users))));
  }

  @Test
  void aRemovalWinsOverTheSeedAndOverConcurrentChanges() {
    UserList changed = after(after(BOTH, Kind.NEW_SECRET, ANN), Kind.SET_RIGHTS, ANN);
    UserList all = after(BOTH, Kind.REMOVE, ANN).merge(changed).merge(UserList.seed(ANN));
    assertThat(all.users()).containsExactly(BOB);
    assertThat(after(all, Kind.ADD, ANN).users()).containsExactly(ANN, BOB);
  }

  @Test
  void anotherUsersRemovalDoesNotBringARemovedOneBack() {
    UserList elsewhere = after(after(BOTH, Kind.REMOVE, BOB), Kind.SET_RIGHTS, ANN);
    assertThat(after(BOTH, Kind.REMOVE, ANN).merge(elsewhere).find("ann")).isEmpty();
  }

  @Test
  void theLaterOfTwoRacingChangesFailsWhicheverPrevails() {
    UserList one = BOTH.putting(List.of(User.of("bob", "one")));
    UserList other = BOTH.putting(List.of(User.of("bob", "other")));
    assertThatThrownBy(() -> UserRules.requireNoRace(BOTH, one, other)).hasMessageContaining("bob");
    assertThatThrownBy(() -> UserRules.requireNoRace(BOTH, other, one)).hasMessageContaining("bob");
    for (UserList former : List.of(UserList.EMPTY, BOTH, one, after(BOTH, Kind.REMOVE, ANN))) {
      UserRules.requireNoRace(BOTH, one, former);
      UserRules.requireNoRace(BOTH, BOTH.removing("bob", false), former);
    }
  }

  @Test
  void aLostListOpensNothing(@TempDir Path data) throws IOException {
    UserFiles files = new UserFiles(data);
    assertThat(files.read().demandsLogin()).isFalse();
    files.renewCredential();
    assertThat(files.read().demandsLogin()).isTrue();
    UserList opened = after(UserList.seed(ANN), Kind.REMOVE_AND_OPEN, ANN);
    assertThat(files.read().merge(opened).demandsLogin()).isFalse();
  }

  @Test
  void onlyAnExplicitWishOpensTheCluster() {
    UserList one = after(BOTH, Kind.REMOVE, ANN);
    assertThatThrownBy(() -> after(one, Kind.REMOVE, BOB)).hasMessageContaining("--open");
    assertThat(one.merge(after(BOTH, Kind.REMOVE, BOB)).demandsLogin()).isTrue();
    assertThat(after(one, Kind.REMOVE_AND_OPEN, BOB).demandsLogin()).isFalse();
  }

  @Test
  void neitherAThirdSecretNorARestoreEndsASecretInUse() {
    User renewed = User.of("bob", "new");
    UserList two = after(BOTH, Kind.NEW_SECRET, renewed);
    assertThatThrownBy(() -> after(two, Kind.NEW_SECRET, BOB)).hasMessageContaining("two secrets");
    assertThat(after(two, Kind.RESTORE, ANN, BOB)).isEqualTo(two);
    assertThat(after(two, Kind.DROP_OLD_SECRET, BOB).find("bob"))
        .contains(new User("bob", false, BOB.rights(), renewed.secrets(), List.of()));
  }

  @Test
  void copiesConvergeInAnyOrder() {
    Random random = new Random(1);
    List<UserList> copies = new ArrayList<>(List.of(BOTH));
    for (int i = 0; i < 100; i++) {
      UserList old = copies.get(random.nextInt(copies.size()));
      User user = new User("u" + random.nextInt(4), false, List.of(), List.of(), List.of("k" + i));
      copies.add(
          old.merge(i % 9 == 0 ? old.removing(user.name(), false) : old.putting(List.of(user))));
      UserList merged = copies.stream().reduce(UserList.EMPTY, UserList::merge);
      Collections.shuffle(copies, random);
      assertThat(copies.stream().reduce(UserList::merge)).contains(UserList.parse(merged.text()));
    }
  }

  @Test
  void aTruncatedListIsRefusedWithoutBeingQuoted() {
    String text = BOTH.text();
    assertThat(text).doesNotContain("first", "second");
    for (int end = 0; end < text.length(); end += 13) {
      String part = text.substring(0, end);
      assertThatThrownBy(() -> UserList.read(part, UserList.class))
          .hasMessage("this is not the JSON of Troupe's users");
    }
  }
}
