package dev.troupe.app.gfs;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the patterns of commands find in a tree of files. */
class GfsPatternsTest {

  private static final List<String> FOLDERS = List.of("/", "/a", "/a/b", "/a/.c", "/d");
  private static final List<String> FILES =
      List.of("/a/x", "/a/_SUCCESS", "/a/b/x", "/a/.c/x", "/d/x", "/d/y", "/d/{x,z}");

  private final GfsGlob glob =
      new GfsGlob(
          (Gfs)
              Proxy.newProxyInstance(
                  Gfs.class.getClassLoader(),
                  new Class<?>[] {Gfs.class},
                  (self, method, arguments) ->
                      switch (method.getName()) {
                        case "stat" -> stat((String) arguments[0]);
                        case "list" -> completedFuture(list((String) arguments[0]));
                        default -> throw new UnsupportedOperationException(method.getName());
                      }));

  private static CompletionStage<FileStatus> stat(String path) {
    return FOLDERS.contains(path) || FILES.contains(path)
        ? completedFuture(status(path))
        : failedFuture(new GfsException(Refusal.NOT_FOUND, path, "is not there"));
  }

  private static List<FileStatus> list(String folder) {
    return Stream.concat(FOLDERS.stream().skip(1), FILES.stream())
        .filter(path -> path.substring(0, Math.max(1, path.lastIndexOf('/'))).equals(folder))
        .map(GfsPatternsTest::status)
        .toList();
  }

  private static FileStatus status(String path) {
    FileKind kind = FOLDERS.contains(path) ? FileKind.FOLDER : FileKind.PLAIN;
    return new FileStatus(path, 1, kind, 0, 0, 1, 1, 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /a/*         | /a/_SUCCESS /a/b /a/x
          /a/**        | /a/_SUCCESS /a/b /a/x
          /a/.*        | /a/.c
          /*/x         | /a/x /d/x
          /**/x        | /a/b/x /a/x /d/x
          /{d,a/b,e}/x | /a/b/x /d/x
          /d/{x,?}     | /d/x /d/y
          /d/{x,z}     | /d/{x,z}
          /d/[{]*      | /d/{x,z}
          /not/{there} | /not/{there}
          """)
  void aCommandGetsEachMatchOnceAndInOrder(String pattern, String paths) {
    assertThat(glob.expand(pattern)).containsExactly(paths.split(" "));
  }

  @Test
  void aPatternWithoutAMatchIsRefusedUnlessThatIsAllowed() {
    assertThatThrownBy(() -> glob.expand("/a/x/*")).hasMessageContaining("nothing matches");
    assertThat(glob.expandOr("/{e,f}", true)).isEmpty();
    assertThatThrownBy(() -> glob.expandOr("/[z-a]", true)).hasMessageContaining("no pattern");
  }
}
