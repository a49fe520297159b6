package dev.troupe.aurora.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the order in which sessions get an engine. */
class LinesTest {
  private final Lines<String> lines = new Lines<>();

  private List<String> drain() {
    return Stream.generate(lines::poll).takeWhile(Objects::nonNull).toList();
  }

  @Test
  void aUserWaitsForOnlyOneTurnOfEachOther() {
    lines.served("ann");
    Stream.of("ann2", "ann3", "ann4", "bob1", "bob2", "eve1", "tom1")
        .forEach(session -> lines.add(session.substring(0, 3), session));
    lines.removeIf("tom1"::equals);
    assertThat(lines.size()).isEqualTo(6);
    assertThat(drain()).containsExactly("bob1", "eve1", "ann2", "bob2", "ann3", "ann4");
  }

  @Test
  void sessionsWithoutAUserKeepTheirOrder() {
    Stream.of("a", "b", "c").forEach(session -> lines.add(null, session));
    assertThat(drain()).containsExactly("a", "b", "c");
  }
}
