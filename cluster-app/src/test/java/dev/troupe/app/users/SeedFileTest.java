package dev.troupe.app.users;

import static org.assertj.core.api.Assertions.assertThat;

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
  private long id = Long.MAX_VALUE / 4;

  private UserList after(UserList list, Kind kind, User user) {
    return UserRules.decide(list, new UserChange(kind, List.of(user)), ++id);
  }

  @Test
  void aClusterThatStartsAnewKnowsWhatBecameOfItsSeed() throws IOException {
    Path file = folder.resolve("users.seed");
    Files.writeString(file, new Credential("admin", "first").seed());
    SeedFile seed = SeedFile.read("" + file);
    UserList first = seed.list();
    UserList list = after(first, Kind.ADD, User.of("ann", "hers"));
    seed.follow(list);
    assertThat(folder.toFile().list()).containsExactly("users.seed");

    list = after(list, Kind.NEW_SECRET, User.of("admin", "second"));
    seed.follow(after(list, Kind.DROP_OLD_SECRET, User.of("admin", "")));
    UserList anew = SeedFile.read("" + file).list();
    assertThat(anew.users()).containsExactly(User.administrator("admin", "second"));
    assertThat(UserRules.seeded(first, anew)).as("after a node's unused folder").isEqualTo(anew);
    assertThat(UserRules.seeded(anew, first)).isEqualTo(anew);
    assertThat(UserRules.seeded(list, anew)).as("in a cluster that lives").isEqualTo(list);

    Files.writeString(file, new Credential("admin", "of another init").seed());
    assertThat(SeedFile.read("" + file).list().users())
        .containsExactly(User.administrator("admin", "of another init"));
  }
}
