package dev.troupe.mapreduce.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.task.table.Column;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A run's folders get the names that the table has for their values. */
class FolderNamesTest {

  private static FolderNames names(String... withFiles) {
    return new FolderNames(Set.of(withFiles), List.of(), List.of());
  }

  private static FolderNames typed(Column.Kind kind, String... withFiles) {
    return new FolderNames(Set.of(withFiles), List.of(), List.of(Column.of("a", kind)));
  }

  @Test
  void eachLevelKeepsItsName() {
    FolderNames names = names("/a=K%c3%b6ln/b=1+1");

    assertThat(names.of("/a=Köln/b=1+1")).isEqualTo("/a=K%c3%b6ln/b=1+1");
    assertThat(names.of("/a=Köln/b=2")).isEqualTo("/a=K%c3%b6ln/b=2");
    assertThat(names.of("/a=Bonn/b=1+1")).isEqualTo("/a=Bonn/b=1+1");
    assertThat(names.of("")).isEmpty();
  }

  @Test
  void aNewValueIsEscapedLikeTheOthersIfItsNameHasRoom() {
    String tooLong = "/a=" + "ö".repeat(100);

    assertThat(names().of("/a=São Paulo")).isEqualTo("/a=São Paulo");
    assertThat(names("/a=%5Fx%2Fy z", "/a=%4EULL").of("/a=ö")).isEqualTo("/a=ö");
    assertThat(names("/a=x%20y").of("/a=ö%2F😀")).isEqualTo("/a=%C3%B6%2F%F0%9F%98%80");
    assertThat(names("/a=x%20y").of(tooLong)).isEqualTo(tooLong);
  }

  @Test
  void aTableWithTwoSpellingsGetsNoFurtherFolder() {
    FolderNames names = names("/a=ö/b=1", "/a=ö/b=2", "/a=%C3%B6/b=2");

    assertThat(names.of("/a=ö/b=1")).isEqualTo("/a=ö/b=1");
    assertThat(names.of("/a=ö/b=2")).isEqualTo("/a=%C3%B6/b=2");
    assertThat(new FolderNames(Set.of("/a=ö"), List.of("/a=%C3%B6"), List.of()).of("/a=ö"))
        .isEqualTo("/a=ö");
  }

  @Test
  void onlyATypeMakesTwoTextsOneValue() {
    assertThat(names("/a=01").of("/a=1")).isEqualTo("/a=1");
    assertThat(typed(Column.Kind.STRING, "/a=01").of("/a=1")).isEqualTo("/a=1");
    assertThat(typed(Column.Kind.LONG, "/a=01").of("/a=1")).isEqualTo("/a=01");
    assertThat(typed(Column.Kind.LONG, "/a=01", "/a=1").of("/a=1")).isEqualTo("/a=1");
  }
}
