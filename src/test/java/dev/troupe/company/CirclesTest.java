package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The finder on which {@link FloorsTest} relies sees planted circles, and no others. */
@Tag("structure")
class CirclesTest {
  @TempDir Path module;
  private final List<Path> files = new ArrayList<>();

  @Test
  void eachKindOfImportClosesACircle() throws IOException {
    write("a/Front", "import dev.troupe.a.role.Part.Nested;");
    write("a/role/Part", "import static dev.troupe.b.Helper.CONSTANT;");
    write("b/Helper", "class Helper { dev.troupe.a.Front front; }");
    write("b/User", "import dev.troupe.a.Front;");
    assertThat(Circles.among(files)).containsExactly(Set.of("a.Front", "a.role.Part", "b.Helper"));
  }

  @Test
  void loopsThatShareAFileAreOneCircle() throws IOException {
    write("a/Front", "import dev.troupe.b.Left;\nimport dev.troupe.b.Right;");
    write("b/Left", "import dev.troupe.a.Front;");
    write("b/Right", "import dev.troupe.a.Front;");
    write("c/One", "import dev.troupe.c.Other.Nested;");
    write("c/Other", "import dev.troupe.c.One.Nested;");
    assertThat(Circles.among(files))
        .containsExactlyInAnyOrder(
            Set.of("a.Front", "b.Left", "b.Right"), Set.of("c.One", "c.Other"));
  }

  @Test
  void commentsStringsAndOwnNestedTypesCloseNone() throws IOException {
    write("a/Front", "import dev.troupe.a.Front.Nested;\nimport dev.troupe.b.Part;");
    write("b/Part", "/** {@link dev.troupe.a.Front} */\nString name = \"dev.troupe.a.Front\";");
    assertThat(Circles.among(files)).isEmpty();
  }

  private void write(String name, String code) throws IOException {
    Path file = module.resolve("src/main/java/dev/troupe/" + name + ".java");
    Files.createDirectories(file.getParent());
    files.add(Files.writeString(file, code));
  }
}
