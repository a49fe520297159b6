package dev.troupe.net.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class UsersTest {
  private final Users users = new Users();

  @Test
  void aLoginFollowsTheListAndEndsWithItsSecret() {
    users.update(List.of(User.of("ann", "one", Right.parse("store", true))));
    Login ann = users.byPassword("ann", "one").orElseThrow();
    assertThat(ann.mayWrite("store")).isTrue();
    assertThat(ann.mayRead("gfs")).isFalse();
    assertThat(users.byPassword("bob", "one")).isEmpty();
    assertThat(users.byToken(Verifier.sha256Of("one"))).isEmpty();
    assertThat(users.byToken(Verifier.delegation("one"))).isEmpty();

    users.update(List.of(User.of("ann", "one", Right.parse("store", false))));
    assertThat(ann.mayWrite("store")).isFalse();
    assertThat(ann.mayRead("store")).isTrue();

    users.update(List.of(User.administrator("ann", "another")));
    assertThat(ann.isValid() || ann.isAdmin() || ann.mayRead("store")).isFalse();
  }

  @Test
  void anAccessKeyHasItsUsersRightsAndEndsWithItsSecret() {
    Right home = Right.parse("gfs:/ann", true);
    List<Verifier> both = List.of(Verifier.of("ann", "old"), Verifier.of("ann", "new"));
    users.update(List.of(new User("ann", false, List.of(home), both, List.of())));
    Users.Signer old = users.byAccessKey(AccessKey.of("old").id()).orElseThrow();
    Users.Signer next = users.byAccessKey(AccessKey.of("new").id()).orElseThrow();
    assertThat(old.key()).isEqualTo(AccessKey.of("old"));
    assertThat(old.login().mayWrite("gfs", "/ann/a")).isTrue();
    assertThat(old.login().mayRead("gfs", "/bob")).isFalse();
    assertThat(old.toString()).doesNotContain(old.key().secret());
    assertThat(users.byToken(old.key().secret())).isEmpty();

    users.update(List.of(User.of("ann", "new", home)));
    assertThat(users.byAccessKey(old.key().id())).isEmpty();
    assertThat(old.login().isValid()).isFalse();
    assertThat(next.login().isValid()).isTrue();
  }

  @Test
  void anUnknownListAdmitsNoStranger() {
    users.update(List.of(), false);
    var known = users.whenKnown();
    assertThat(users.areRequired()).isTrue();
    assertThat(known).isNotDone();
    users.update(List.of());
    assertThat(users.areRequired()).isFalse();
    assertThat(known).isDone();
  }

  @Test
  void aRightCoversExactlyThePlainPathsBelowItsFolder() {
    Right right = Right.parse("gfs://a/b/", true);
    assertThat(right.scope()).isEqualTo("gfs:/a/b");
    assertThatThrownBy(() -> Right.parse("gfs:", true)).hasMessageContaining("begins with /");
    List<String> names = List.of("a", "b", "bb", "", ".", "..");
    Random random = new Random(1);
    for (int i = 0; i < 5000; i++) {
      String path =
          random
              .ints(random.nextInt(5), 0, names.size())
              .mapToObj(names::get)
              .collect(Collectors.joining("/", "/", ""));
      assertThat(right.covers(path))
          .as(path)
          .isEqualTo(!path.contains(".") && Path.of(path).startsWith("/a/b"));
    }
  }

  @Test
  void theDelayGrowsForEachHostToItsBoundAndIsForgotten() {
    FailedLogins failures = new FailedLogins();
    for (int i = 1; i < 100; i++) {
      assertThat(failures.add("a", i).delay()).hasMillis(Math.min(2000, 100L * i));
    }
    assertThat(failures.add("a", 100).isLogged()).isFalse();
    assertThat(failures.add("b", 100).isLogged()).isTrue();
    assertThat(failures.add("a", Duration.ofMinutes(2).toNanos()).delay()).hasMillis(100);
  }
}
