package dev.troupe.gfs.webhdfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.webhdfs.RemoteException.Kind;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Seeded properties of what the port parses itself. */
class RequestTest {

  private static final int SEEDS = 3000;
  private static final List<String> LETTERS =
      List.of(
          "a", "B", " ", "+", "%", "%2F", "?", "&", "=", "#", ";", ",", ":", "..", "é", "世", "😀",
          "\\");
  private static final List<String> FRAGMENTS =
      List.of(
          "/",
          "//",
          ".",
          "..",
          "%",
          "%2",
          "%2e",
          "%2F",
          "%ff",
          "%C3",
          "%00",
          "é",
          "?",
          "&",
          "=",
          "+",
          "a",
          "?op=OPEN",
          "&offset=",
          "&length=",
          "&permission=",
          "&user.name=",
          "-1",
          "8",
          "null",
          "9223372036854775807",
          "9223372036854775808");

  private static String some(Random random, List<String> parts, int max) {
    return random
        .ints(random.nextInt(max + 1), 0, parts.size())
        .mapToObj(parts::get)
        .collect(Collectors.joining());
  }

  @Test
  void aRedirectNamesTheSameRequest() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      String path = "/x" + some(random, LETTERS, 5) + "/" + some(random, LETTERS, 5) + "y";
      Request request =
          new Request(Op.OPEN, path, new TreeMap<>())
              .with("destination", "/" + some(random, LETTERS, 6));

      assertThat(request.target()).as("seed %d", seed).matches("[!-~]+");
      assertThat(Request.parse("GET", request.target())).as("seed %d", seed).isEqualTo(request);
    }
  }

  @Test
  void anyTargetIsACleanRequestOrTheProtocolsError() {
    int accepted = 0;
    for (int seed = 0; seed < SEEDS * 5; seed++) {
      Random random = new Random(seed);
      String target =
          Request.PREFIX
              + "/"
              + some(random, FRAGMENTS, 4)
              + "?op=open"
              + some(random, FRAGMENTS, 4);
      try {
        Request request = Request.parse("GET", target);
        assertThat(request.path() + "/").as(target).matches("//|/((?!\\.\\.?/)[^/\uFFFD]+/)+");
        assertThat(request.end(100)).as(target).isBetween(Math.min(request.offset(), 100), 100L);
        assertThat(request.permission().orElse(0)).as(target).isBetween(0, 1023);
        assertThat(request.user().orElse("")).as(target).doesNotContain("/");
        accepted++;
      } catch (RemoteException refused) {
        assertThat(refused.kind()).as(target).isEqualTo(Kind.BAD_ARGUMENT);
      }
    }
    assertThat(accepted).isBetween(SEEDS / 5, SEEDS * 4);
  }

  @Test
  void plusIsASpaceOnlyInTheQueryAndNamesIgnoreCase() {
    Request request =
        Request.parse("PUT", "http://h:1/webhdfs/v1/a+b/?OP=reNAME&Destination=/c+d%2B");

    assertThat(request.path()).isEqualTo("/a+b");
    assertThat(request.required("destination")).isEqualTo("/c d+");
  }

  @Test
  void aDelegationTokenThatIsCutBeforeItsPasswordEndsIsNone() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      byte[] password = new byte[32];
      random.nextBytes(password);
      String user = some(random, LETTERS, 20);
      String text = new DelegationToken(user, password).encode("", "");

      assertThat(DelegationToken.decode(text).orElseThrow())
          .returns(user, DelegationToken::user)
          .returns(password, DelegationToken::password);
      assertThat(DelegationToken.decode(text.substring(0, random.nextInt(text.length() - 4))))
          .isEmpty();
      assertThat(DelegationToken.decode(some(random, FRAGMENTS, 3))).isEmpty();
    }
  }
}
