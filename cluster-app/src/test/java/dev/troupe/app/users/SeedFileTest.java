package dev.troupe.app.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

  @Test
  void withoutAFolderOfItsOwnTheNoteGoesToTheDataAndTheAdministratorIsWarned() throws IOException {
    Path file =
        Files.writeString(folder.resolve("users.seed"), new Credential("admin", "1").seed());
    SeedFile seed = SeedFile.read("" + file, "", data);
    seed.follow(after(seed.list(), Kind.NEW_SECRET, User.of("admin", "2")));
    assertThat(data.toFile().list()).containsExactly("users.seed.changes");
    assertThat(seed.warningFor("admin")).isPresent();
    assertThat(seed.warningFor("ann")).isEmpty();
    assertThat(read(file).warningFor("admin")).isEmpty();
    assertThatThrownBy(() -> SeedFile.read("" + file, "" + folder.resolve("missing"), data))
        .hasMessageContaining(SeedFile.FOLDER_SETTING);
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
