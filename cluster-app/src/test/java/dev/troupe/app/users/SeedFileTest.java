package dev.troupe.app.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.app.users.UserChange.Kind;
import dev.troupe.net.users.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedFileTest {
  @TempDir Path folder;
  @TempDir Path data;
  @TempDir Path otherDisk;
  private long id = Long.MAX_VALUE / 4;

  private UserList after(UserList list, Kind kind, User user) {
    return UserRules.decide(list, new UserChange(kind, List.of(user)), ++id);
  }

  private SeedFile read(Path file) throws IOException {
    return SeedFile.read("" + file, "" + otherDisk, data);
  }

  @Test
  void whatAnEarlierReleaseNotedBesideTheSeedHoldsUntilALaterChange() throws IOException {
    Path file =
        Files.writeString(folder.resolve("users.seed"), new Credential("admin", "1").seed());
    SeedFile earlier = SeedFile.read("" + file, "" + folder, data);
    UserList second = after(earlier.list(), Kind.NEW_SECRET, User.of("admin", "2"));
    earlier.follow(second);
    String beside = Files.readString(folder.resolve("users.seed.changes"));

    SeedFile upgraded = read(file);
    assertThat(upgraded.list().users()).isEqualTo(second.users());
    upgraded.follow(after(second, Kind.DROP_OLD_SECRET, User.of("admin", "")));
    assertThat(read(file).list().users()).containsExactly(User.administrator("admin", "2"));
    assertThat(folder.resolve("users.seed.changes")).hasContent(beside);
  }

  private UserList replaceFirstSecret(SeedFile seed) {
    UserList both = after(seed.list(), Kind.NEW_SECRET, User.of("admin", "2"));
    UserList second = after(both, Kind.DROP_OLD_SECRET, User.of("admin", ""));
    seed.follow(second);
    return second;
  }

  private Path firstSeed() throws IOException {
    return Files.writeString(folder.resolve("users.seed"), new Credential("admin", "1").seed());
  }

  private void assertReplacedAfterALossOfAllData(Path file) throws IOException {
    assertThat(SeedFile.read("" + file, "", data.resolve("empty")).list().users())
        .containsExactly(User.administrator("admin", "2"));
  }

  @Test
  void byDefaultAReplacedSecretStaysReplacedWithoutTheData() throws IOException {
    Path file = firstSeed();
    replaceFirstSecret(SeedFile.read("" + file, "", data));
    assertReplacedAfterALossOfAllData(file);
  }

  @Test
  void aNoteAmongTheDataMovesOutAtTheStartAndWinsOverAnOlderOne() throws IOException {
    Path file = firstSeed();
    SeedFile older = SeedFile.read("" + file, "", data);
    older.follow(after(older.list(), Kind.NEW_SECRET, User.of("admin", "2")));
    SeedFile among = SeedFile.read("" + file, "" + data, data);
    among.follow(after(among.list(), Kind.DROP_OLD_SECRET, User.of("admin", "")));
    SeedFile.read("" + file, "", data);
    assertReplacedAfterALossOfAllData(file);
  }

  @Test
  void aNodeThatCannotNoteChangesDoesNotStart() throws IOException {
    Path file = firstSeed();
    assertThatThrownBy(() -> SeedFile.read("" + file, "" + folder.resolve("missing"), data))
        .hasMessageContaining(SeedFile.FOLDER_SETTING);
    assumeTrue(folder.toFile().setWritable(false) && !Files.isWritable(folder), "root writes all");
    assertThatThrownBy(() -> SeedFile.read("" + file, "", data))
        .hasMessageContaining(SeedFile.FOLDER_SETTING);
  }

  @Test
  void aNoteThatFailsIsToldAndTriedAgain() throws IOException {
    Path file = firstSeed();
    SeedFile seed = read(file);
    Files.delete(otherDisk);
    UserList list = replaceFirstSecret(seed);
    assertThat(seed.warning()).isPresent();
    Files.createDirectory(otherDisk);
    seed.follow(list);
    assertThat(seed.warning()).isEmpty();
    assertThat(read(file).list().users()).isEqualTo(list.users());
  }

  @Test
  void aClusterThatStartsAnewKnowsWhatBecameOfItsSeed() throws IOException {
    Path file = folder.resolve("users.seed");
    Files.writeString(file, new Credential("admin", "first").seed());
    SeedFile seed = read(file);
    UserList first = seed.list();
    UserList list = after(first, Kind.ADD, User.of("ann", "hers"));
    seed.follow(list);
    assertThat(otherDisk).isEmptyDirectory();

    list = after(list, Kind.NEW_SECRET, User.of("admin", "second"));
    seed.follow(after(list, Kind.DROP_OLD_SECRET, User.of("admin", "")));
    assertThat(folder.toFile().list()).containsExactly("users.seed");
    UserList anew = read(file).list();
    assertThat(anew.users()).containsExactly(User.administrator("admin", "second"));
    assertThat(UserRules.seeded(first, anew)).as("after a node's unused folder").isEqualTo(anew);
    assertThat(UserRules.seeded(anew, first)).isEqualTo(anew);
    assertThat(UserRules.seeded(list, anew)).as("in a cluster that lives").isEqualTo(list);

    Files.writeString(file, new Credential("admin", "of another init").seed());
    assertThat(read(file).list().users())
        .containsExactly(User.administrator("admin", "of another init"));
  }
}
