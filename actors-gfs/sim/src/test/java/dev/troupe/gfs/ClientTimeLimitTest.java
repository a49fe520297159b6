package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each call has the whole time limit and no more, whatever waits before it. */
class ClientTimeLimitTest {
  private static final ByteString RECORD = ByteString.fromString("a record");

  private final GfsWorld world = new GfsWorld(1, 3, List.of("user"), "");
  private final Audit audit = new Audit(world, world.sim.node("user"));
  private Duration limit;

  @AfterEach
  void end() {
    world.close();
  }

  private List<CompletableFuture<?>> appendSome() {
    return callSome(gfs -> gfs.append("/log", RECORD));
  }

  private void lose(Class<?> kind) {
    world.lose((to, message) -> kind.isInstance(message));
  }

  private List<CompletableFuture<?>> callSome(Function<Gfs, CompletionStage<?>> call) {
    List<CompletableFuture<?>> calls = new ArrayList<>();
    GfsWorld.on(
        world.sim.node("user"),
        user -> {
          limit = user.system().settings().config().getDuration("troupe.gfs.client.time-limit");
          for (int i = 0; i < 5; i++) {
            calls.add(call.apply(user.gfs()).toCompletableFuture());
          }
        });
    world.sim.runFor(Duration.ofMillis(10));
    return calls;
  }

  private void runTenths(int ofLimit) {
    world.sim.runFor(limit.multipliedBy(ofLimit).dividedBy(10));
  }

  @ParameterizedTest
  @ValueSource(strings = {"CreateRecords", "AskLease", "Write"})
  void theTimeCountsFromEachCall(String lost) {
    world.sim.runFor(Duration.ofSeconds(5));
    world.lose((to, message) -> message.getClass().getSimpleName().equals(lost));
    List<CompletableFuture<?>> first = appendSome();
    runTenths(4);
    List<CompletableFuture<?>> second = appendSome();
    runTenths(5);
    List<CompletableFuture<?>> third = appendSome();

    runTenths(4);
    assertThat(first).hasSize(5).allMatch(CompletableFuture::isCompletedExceptionally);
    assertThat(second).noneMatch(CompletableFuture::isDone);
    runTenths(4);
    assertThat(second).allMatch(CompletableFuture::isCompletedExceptionally);

    world.lose((to, message) -> false);
    runTenths(4);
    assertThat(third).allSatisfy(call -> assertThat(call).isCompleted());
  }

  @Test
  void theSearchForARecordInAFullChunkGetsNoNewTime() {
    ByteString large = ByteString.fromString("x".repeat(900));
    for (int i = 0; i < 4; i++) {
      audit.ask(user -> user.gfs().append("/log", large));
    }
    lose(GfsMessage.Write.class);
    List<CompletableFuture<?>> calls = callSome(gfs -> gfs.append("/log", large));
    runTenths(6);
    lose(GfsMessage.Read.class);
    runTenths(3);
    assertThat(calls).noneMatch(CompletableFuture::isDone);
    runTenths(4);
    assertThat(calls).hasSize(5).allMatch(CompletableFuture::isCompletedExceptionally);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 6, 8})
  void readsThatWaitForOnePlaceKeepTheirOwnTimes(int masterGoneAfterTenths) {
    audit.ask(user -> user.gfs().writeString("/file", "some words"));
    FileStatus file = audit.ask(user -> user.gfs().stat("/file"));
    lose(GfsMessage.Read.class);
    List<CompletableFuture<?>> first = callSome(gfs -> gfs.readAt(file, 0, 4));
    runTenths(masterGoneAfterTenths);
    world.lose(
        (to, message) ->
            message instanceof GfsMessage.Read || message instanceof GfsMessage.Locate);
    runTenths(8 - masterGoneAfterTenths);
    List<CompletableFuture<?>> second = callSome(gfs -> gfs.readAt(file, 0, 4));
    assertThat(first).noneMatch(CompletableFuture::isDone);

    runTenths(5);
    assertThat(first).hasSize(5).allMatch(CompletableFuture::isCompletedExceptionally);
    world.lose((to, message) -> false);
    runTenths(3);
    assertThat(second).allSatisfy(call -> assertThat(call).isCompleted());
  }

  @Test
  void aWriterGetsNoNewTimeForAnotherLease() {
    world.sim.runFor(Duration.ofSeconds(5));
    lose(GfsMessage.Write.class);
    List<CompletableFuture<?>> calls = callSome(gfs -> gfs.writeString("/file", "some words"));
    runTenths(6);
    world.lose(
        (to, message) ->
            message instanceof GfsMessage.Write || message instanceof GfsMessage.AskLease);
    runTenths(3);
    assertThat(calls).noneMatch(CompletableFuture::isDone);
    runTenths(4);
    assertThat(calls).hasSize(5).allMatch(CompletableFuture::isCompletedExceptionally);
  }
}
