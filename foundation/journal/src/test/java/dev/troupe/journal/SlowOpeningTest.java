package dev.troupe.journal;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlowOpeningTest {
  private static final Executor OWN_THREAD = task -> new Thread(task).start();

  @Test
  void aSecondCallerWaitsLongerThanPekkoWouldForAnExtension(@TempDir Path dir) throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch slow = new CountDownLatch(1);
    Disk disk =
        (Disk)
            Proxy.newProxyInstance(
                Disk.class.getClassLoader(),
                new Class<?>[] {Disk.class},
                (self, method, arguments) -> {
                  begun.countDown();
                  slow.await();
                  return method.invoke(Disk.real(), arguments);
                });
    var config =
        ConfigFactory.parseString("pekko.actor.creation-timeout = 2s")
            .withFallback(TestStores.config(dir));
    ActorSystem system =
        ActorSystem.create(
            "node", ActorSystemSetup.create(BootstrapSetup.create(config), new DiskSetup(disk)));
    try {
      var first = CompletableFuture.supplyAsync(() -> TroupeJournal.get(system), OWN_THREAD);
      assertThat(begun.await(30, SECONDS)).isTrue();
      var second = CompletableFuture.supplyAsync(() -> TroupeJournal.get(system), OWN_THREAD);
      assertThatThrownBy(() -> second.get(3, SECONDS)).isInstanceOf(TimeoutException.class);

      slow.countDown();
      assertThat(second.get(30, SECONDS)).isSameAs(first.get(30, SECONDS));
    } finally {
      slow.countDown();
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }
}
