package dev.troupe.frangipani;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** From the caller's thread to the disks and back. */
@Timeout(120)
class VolumeTest {
  private static final Set<OpenFlag> ALL =
      EnumSet.of(OpenFlag.CREATE, OpenFlag.READ, OpenFlag.WRITE);

  @TempDir Path folder;

  @Test
  @Tag("slow")
  void aFileLargerThanTheCacheIsSeenByAnotherWorkstationAndOutlivesARestart() {
    byte[] bytes = new byte[12_345_678];
    new Random(1).nextBytes(bytes);
    try (TestVolume volume =
        new TestVolume(folder, "troupe.frangipani.workstation.cache = 8 MiB")) {
      FrangipaniClient writer = volume.mount();
      FrangipaniClient reader = volume.mount();
      OpenFile file = writer.await(fs -> fs.open("/large", ALL, 0644));
      for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) {
        writer.await(fs -> fs.append(file, rest));
      }
      assertThat(read(reader, bytes.length)).isEqualTo(bytes);
      assertThat(reader.await(FrangipaniClient::status).cachedBytes()).isLessThanOrEqualTo(8 << 20);
      writer.await(FrangipaniClient::unmount);
      reader.await(FrangipaniClient::unmount);
    }
    try (TestVolume volume = new TestVolume(folder, "")) {
      FrangipaniClient reader = volume.mount();
      assertThat(read(reader, bytes.length)).isEqualTo(bytes);
      assertThat(reader.<Fsck.Report>await(fs -> new Fsck(fs, blocks -> {}).check()))
          .isEqualTo(new Fsck.Report(1, 1, bytes.length, List.of(), List.of()));
    }
  }

  private static byte[] read(FrangipaniClient client, int length) {
    OpenFile file = client.await(fs -> fs.open("/large", Set.of(OpenFlag.READ), 0));
    ByteBuffer into = ByteBuffer.allocate(length);
    while (into.hasRemaining()) {
      assertThat(client.<Integer>await(fs -> fs.read(file, into.position(), into))).isPositive();
    }
    return into.array();
  }

  @Test
  void callersThatRunTheActorThemselvesMayBeInterruptedAtAnyTime() throws Exception {
    try (TestVolume volume = new TestVolume(folder, "")) {
      FrangipaniClient client = volume.mount();
      OpenFile file = client.await(fs -> fs.open("/log", ALL, 0644));
      Runnable appends =
          () ->
              IntStream.range(0, 2000)
                  .forEach(i -> client.await(fs -> fs.append(file, ByteBuffer.allocate(3))));
      List<Thread> callers = Stream.generate(() -> new Thread(appends)).limit(4).toList();
      callers.forEach(Thread::start);
      for (Thread caller : callers) {
        while (caller.isAlive()) {
          callers.forEach(Thread::interrupt);
          caller.join(1);
        }
      }
      Thread.currentThread().interrupt();
      assertThat(client.await(fs -> fs.stat(file)).size()).isEqualTo(4 * 2000 * 3);
      assertThat(Thread.interrupted()).isTrue();
    }
  }
}
