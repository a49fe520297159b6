package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** An application's own {@link Gfs} need only give whole lists. */
class GfsDefaultsTest {

  private static Gfs answering(List<?> whole) {
    InvocationHandler handler =
        (self, method, arguments) ->
            method.isDefault()
                ? InvocationHandler.invokeDefault(self, method, arguments)
                : CompletableFuture.completedFuture(whole);
    return (Gfs)
        Proxy.newProxyInstance(Gfs.class.getClassLoader(), new Class<?>[] {Gfs.class}, handler);
  }

  @Test
  void aPartOfAFolderBeginsBehindAName() {
    Gfs gfs = answering(List.of(file("/z/a"), file("/z/b"), file("/z/c"), file("/z/d")));
    assertThat(gfs.list("/z", "a", 2).toCompletableFuture().join())
        .containsExactly(file("/z/b"), file("/z/c"));
  }

  @Test
  void aPartOfTheChunksEndsWithTheFile() {
    Gfs gfs = answering(List.of(chunk(0), chunk(1), chunk(2)));
    assertThat(gfs.locations("/f", 1, 5).toCompletableFuture().join())
        .containsExactly(chunk(1), chunk(2));
  }

  private static FileStatus file(String path) {
    return new FileStatus(path, 0, FileKind.PLAIN, 0, 0, 0, 0, 0);
  }

  private static FileChunk chunk(int index) {
    return new FileChunk(index, 0, 0, List.of(), "");
  }
}
