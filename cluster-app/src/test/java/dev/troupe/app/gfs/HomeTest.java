package dev.troupe.app.gfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.net.users.Right;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HomeTest {

  private static Home home(String... writable) {
    Stream<Right> own = Stream.of(writable).map(folder -> new Right("gfs", folder, true));
    return Home.of(
        "ann", Stream.concat(own, Stream.of(new Right("gfs", "/data", false))).toList(), false);
  }

  @Test
  void theHomeIsTheFolderOfHerNameOrHerOnlyOne() {
    assertThat(home("/team", "/home/ann").folder()).isEqualTo("/home/ann");
    assertThat(home("/team", "/team/red").folder()).isEqualTo("/team");
    assertThatThrownBy(() -> home("/team", "/teams").resolve("x"))
        .hasMessageContaining("may write several (/team, /teams), and none is /home/ann");
    assertThatThrownBy(() -> home().orRoot()).hasMessageContaining("ann has no home folder");
    assertThat(home("/").folder()).isEmpty();
    assertThat(home().resolve("/data")).isEqualTo("/data");
    assertThatThrownBy(() -> home("/a*").resolve("x")).hasMessageContaining("pattern");
  }

  @ParameterizedTest
  @CsvSource({
    "x,/home/ann/x",
    ".,/home/ann",
    "./,/home/ann/",
    "./x/,/home/ann/x/",
    ".x,/home/ann/.x",
    "../bob/x,/home/bob/x",
    "../../..,/",
    "./../../x,/x",
    "*.csv,/home/ann/*.csv",
    "./gfs:/x,/home/ann/gfs:/x",
    "at-09:30/x,/home/ann/at-09:30/x",
    "t@v3,/home/ann/t@v3",
    "'',''"
  })
  void aRelativePathBeginsThere(String given, String meant) {
    assertThat(home("/home/ann").resolve(given)).isEqualTo(meant);
  }

  @ParameterizedTest
  @CsvSource({"gfs:/home/ann/x", "hdfs://n1/x", "~/x", "~"})
  void aUrlOrTildeIsNoNameInTheHome(String given) {
    assertThatThrownBy(() -> home("/home/ann").resolve(given)).hasMessageContaining("no URLs");
  }

  @Test
  void whoeverMayListTheRootStillDoes() {
    assertThat(new Home("/home/ann", "", true).orRoot()).isEqualTo("/");
    assertThat(home("/home/ann").orRoot()).isEqualTo("/home/ann");
  }
}
