package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A {@link Gfs} that gives only the whole list of chunks gets the parts for free. */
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
  void aPartOfTheChunksEndsWithTheFile() {
    Gfs gfs = answering(List.of(chunk(0), chunk(1), chunk(2)));
    assertThat(gfs.locations("/f", 1, 5).toCompletableFuture().join())
        .containsExactly(chunk(1), chunk(2));
  }

  private static FileChunk chunk(int index) {
    return new FileChunk(index, 0, 0, List.of(), "", 0);
  }
}
