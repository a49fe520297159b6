package dev.troupe.net.users;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks how users divide a limit. */
class SharesTest {
  private static final List<User> ALL =
      List.of(
          new User("ann", false, List.of(), List.of(), List.of()),
          new User("bob", false, List.of(), List.of(), List.of()),
          new User("root", true, List.of(), List.of(), List.of()));

  private final Users users = new Users();

  @BeforeEach
  void addUsers() {
    users.update(ALL);
  }

  private Optional<Login> user(String name) {
    return Optional.of(users.named(name));
  }

  private static int takeAll(Shares shares, Optional<Login> user) {
    int taken = 0;
    while (shares.open().hold(user, 1).isEmpty()) {
      taken++;
    }
    return taken;
  }

  @ParameterizedTest
  @CsvSource({
    "1024, 922, 51, 51",
    "64, 56, 4, 4",
    "32, 24, 4, 4",
    "5, 3, 1, 1",
    "4, 2, 1, 1",
    "3, 1, 1, 1",
    "2, 1, 1, 0",
    "1, 1, 0, 0"
  })
  void eachUserLeavesSomethingToTheNext(int limit, int first, int second, int administrator) {
    Shares shares = new Shares(limit, "places");
    assertThat(takeAll(shares, user("ann"))).isEqualTo(first);
    assertThat(takeAll(shares, user("bob"))).isEqualTo(second);
    assertThat(takeAll(shares, user("root"))).isEqualTo(administrator);
  }

  @Test
  void withoutUsersOrWithoutAReserveOnlyTheLimitCounts() {
    assertThat(takeAll(new Shares(100, "places"), Optional.empty())).isEqualTo(100);
    assertThat(ShareRules.share(100, 30, 0)).isEqualTo(70);
  }

  @Test
  void aRefusalNamesTheShareAndChangesNothing() {
    Shares shares = new Shares(100, "bytes (max-bytes)");
    Shares.Holding holding = shares.open();
    assertThat(holding.hold(user("ann"), 90)).isEmpty();
    assertThat(holding.hold(user("ann"), 91).orElseThrow())
        .contains("ann is 90 of the 100 bytes (max-bytes)", ShareRules.RESERVE);
    assertThat(shares.of(user("ann"))).isEqualTo(90);
  }

  @Test
  void countsStayRightAndUsersNeverTakeTheLastPlace() {
    for (long seed = 0; seed < 50; seed++) {
      Random random = new Random(seed);
      int limit = 3 + random.nextInt(60);
      Shares shares = new Shares(limit, "places");
      List<Shares.Holding> all = new ArrayList<>();
      for (int step = 0; step < 300; step++) {
        all.add(shares.open());
        Shares.Holding one = all.get(random.nextInt(all.size()));
        if (random.nextInt(4) == 0) {
          one.close();
        } else {
          one.hold(user(random.nextBoolean() ? "ann" : "bob"), random.nextInt(4));
        }
        assertThat(shares.of(user("ann")) + shares.of(user("bob")))
            .as("seed %s", seed)
            .isBetween(0L, limit - 1L);
      }
      all.forEach(Shares.Holding::close);
      all.forEach(closed -> closed.hold(user("ann"), 1));
      assertThat(takeAll(shares, user("root"))).as("seed %s", seed).isEqualTo(limit);
    }
  }
}
