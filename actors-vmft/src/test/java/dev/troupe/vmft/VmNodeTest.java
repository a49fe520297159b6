package dev.troupe.vmft;

import static dev.troupe.testing.TimeFactor.dilated;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.dylibso.chicory.wabt.Wat2Wasm;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.vmft.GuestStatus.State;
import dev.troupe.vmft.VmException.Reason;
import dev.troupe.vmft.wasm.WasmLoader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real nodes with real sockets, and the built-in counter. */
@Tag("cluster")
class VmNodeTest {
  private static final Duration LIMIT = dilated(Duration.ofSeconds(90));
  private static final String NAME = "counter";
  private static final GuestSpec SPEC = GuestSpec.of(NAME, 0);

  private TroupeCluster cluster;

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  @Tag("slow")
  void aConnectionOutlivesTwoPrimaries() throws IOException {
    start(3, "");
    join(guests("n1").run(SPEC, WasmLoader.counter()));
    GuestStatus first = await("n1", now -> now.isReady() && now.gateways().size() == 3);
    String primary = first.primary().orElseThrow();
    String backup = first.backup().orElseThrow();
    String third =
        cluster.names().stream()
            .filter(node -> !List.of(primary, backup).contains(node))
            .findFirst()
            .orElseThrow();
    try (Visitor visitor = new Visitor(first.gateway(third).orElseThrow())) {
      assertThat(visitor.visit()).isEqualTo(1);
      cluster.crash(primary);
      assertThat(visitor.visit()).isEqualTo(2);

      cluster.restart(primary);
      await(third, now -> now.isReady() && now.epoch() > first.epoch());
      assertThat(visitor.visit()).isEqualTo(3);
      cluster.crash(backup);
      assertThat(visitor.visit()).isEqualTo(4);
    }
    assertThat(join(guests(third).logs(NAME, 0)).text()).isEqualTo("counting\n");
    assertThat(join(guests(third).status(NAME)).divergences()).isZero();
  }

  @Test
  @Tag("slow")
  void aGuestKeepsItsMemoryOverAStopAndARestartOfItsNode() throws IOException {
    start(1, "troupe.vm.checkpoint-every = off");
    join(guests("n1").run(SPEC, WasmLoader.counter()));
    try (Visitor visitor = visitor()) {
      assertThat(visitor.visit()).isEqualTo(1);
      assertThat(join(guests("n1").status(NAME)).detail()).contains("no other node");
      join(guests("n1").stop(NAME));
      assertThatThrownBy(visitor::next).isInstanceOf(SocketException.class);
    }
    await("n1", now -> now.state() == State.STOPPED);
    join(guests("n1").start(NAME));
    assertThat(visitOnce()).isEqualTo(2);

    cluster.stop("n1");
    cluster.restart("n1");
    assertThat(visitOnce()).isEqualTo(3);

    cluster.crash("n1");
    cluster.restart("n1");
    refused(guests("n1").await(NAME, GuestStatus::isServing, LIMIT), Reason.ENDED, "lost");
    join(guests("n1").start(NAME));
    assertThat(visitOnce()).as("from the checkpoint").isEqualTo(3);
    assertThat(join(guests("n1").status(NAME)).detail()).contains("went back to the checkpoint");

    join(guests("n1").remove(NAME));
    assertThat(join(guests("n1").list())).isEmpty();
  }

  @Test
  @Tag("slow")
  void aClientThatSendsWithoutReadingIsHeldBackAndLosesNothing() throws IOException {
    start(2, "");
    join(guests("n1").run(SPEC, WasmLoader.counter()));
    int requests = 30_000; // the answers fill every window on the way many times
    GuestStatus ready = await("n1", VmNodeTest::isOpenOnTwo);
    try (Visitor visitor = new Visitor(ready.gateway("n2").orElseThrow())) {
      visitor.socket.getOutputStream().write("\n".repeat(requests).getBytes(UTF_8));
      visitor.socket.shutdownOutput();
      for (int count = 1; count <= requests; count++) {
        assertThat(visitor.next()).isEqualTo(count);
        if (count == 100) {
          join(guests("n1").move(NAME, ready.backup()));
        }
      }
      assertThat(visitor.next()).isEqualTo(-1);
    }
    GuestStatus moved = await("n1", now -> now.isReady() && now.primary().equals(ready.backup()));
    try (Visitor visitor = new Visitor(moved.gateway("n1").orElseThrow())) {
      visitor.socket.getOutputStream().write(("x".repeat(1 << 20) + "\n\n").getBytes(UTF_8));
      visitor.socket.shutdownOutput();
      assertThat(new String(visitor.socket.getInputStream().readAllBytes(), UTF_8))
          .contains("count=" + (requests + 1) + " ");
    }
  }

  @Test
  void whatDoesNotFitIsRefusedByName() throws IOException {
    start(
        1, "troupe.vm { max-guests = 2, max-program-bytes = 64 KiB, gateway.max-connections = 1 }");
    Guests guests = guests("n1");
    byte[] counter = WasmLoader.counter();
    refused(guests.run(SPEC, "#!/bin/sh".getBytes(UTF_8)), Reason.BAD_PROGRAM, "WebAssembly");
    refused(guests.run(SPEC, new byte[65 << 10]), Reason.BAD_PROGRAM, "max-program-bytes");
    refused(guests.stop("nobody"), Reason.NOT_FOUND, "nobody");
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port = taken.getLocalPort();
      join(guests.run(GuestSpec.of(NAME, port), counter));
      refused(guests.run(SPEC, counter), Reason.REFUSED, "already");
      refused(guests.run(GuestSpec.of("other", port), counter), Reason.REFUSED, "port " + port);
      refused(guests.move(NAME, Optional.of("n9")), Reason.REFUSED, "n9");
      join(guests.run(GuestSpec.of("second", 0), counter));
      refused(guests.run(GuestSpec.of("third", 0), counter), Reason.REFUSED, "max-guests");

      try (Visitor first = visitor()) {
        assertThat(first.visit()).isEqualTo(1);
        assertThatThrownBy(this::visitOnce).isInstanceOf(SocketException.class);
      }
      assertThat(join(guests.status(NAME)).gateways().get(0).problem()).contains("port " + port);
    }
    await("n1", now -> now.gateways().get(0).port() == now.spec().port());
  }

  @Test
  @Tag("slow")
  void aGuestThatComputesForLongHoldsUpNeitherHeartbeatsNorAnotherGuest() throws IOException {
    start(2, "troupe.vm.wasm.max-run = 4s"); // longer than the failure timeout
    join(guests("n1").run(GuestSpec.of("other", 0), WasmLoader.counter()));
    join(guests("n1").run(SPEC, afterAccepting("(loop (br 0))")));
    GuestStatus other = join(guests("n1").await("other", VmNodeTest::isOpenOnTwo, LIMIT));
    GuestStatus ready = await("n1", VmNodeTest::isOpenOnTwo);

    try (Visitor spinning = new Visitor(ready.gateways().get(0));
        Visitor visitor = new Visitor(other.gateways().get(0))) {
      assertThat(visitor.visit()).isEqualTo(1);
      assertThatThrownBy(spinning::next).isInstanceOf(SocketException.class);
      assertThat(visitor.visit()).isEqualTo(2);
    }

    GuestStatus ended = await("n1", now -> now.state() == State.FAILED);
    assertThat(ended.detail()).contains("endless loop");
    assertThat(ended.epoch()).isEqualTo(ready.epoch());
  }

  @Test
  @Tag("slow")
  void theLastOutputOfAGuestThatExitsReachesItsClient() throws IOException {
    start(2, "");
    String answerAndExit =
        """
        (drop (call $write (i32.load (i32.const 16)) (i32.const 0) (i32.const 1) (i32.const 20)))
        (call $exit (i32.const 3))
        """;
    join(guests("n1").run(SPEC, afterAccepting(answerAndExit)));

    try (Visitor visitor = new Visitor(await("n1", VmNodeTest::isOpenOnTwo).gateways().get(1))) {
      assertThat(new String(visitor.socket.getInputStream().readAllBytes(), UTF_8))
          .isEqualTo("bye");
    }
    assertThat(await("n1", now -> now.state() == State.EXITED).detail())
        .startsWith("exited with code 3");
  }

  @Test
  @Tag("slow")
  void aGuestOutOfMemoryAndOneThatAcceptsNobodyAreToldTheRemedy() throws IOException {
    start(1, "");
    join(
        guests("n1")
            .run(
                SPEC,
                starting("(drop (memory.grow (i32.const 2000))) (call $exit (i32.const 2))")));
    assertThat(await("n1", now -> now.state() == State.EXITED).detail())
        .contains("code 2", "64 MiB", "raise troupe.vm.wasm.max-memory");
    join(guests("n1").remove(NAME));

    join(guests("n1").run(SPEC, starting("(call $exit (i32.const 2))")));
    assertThat(await("n1", now -> now.state() == State.EXITED).detail()).contains("descriptor 3");
    join(guests("n1").remove(NAME));

    String sleep =
        """
        (i64.store (i32.const 1024) (i64.const -1))
        (drop (call $poll (i32.const 1000) (i32.const 2000) (i32.const 1) (i32.const 20)))
        """;
    join(guests("n1").run(SPEC, starting(sleep)));
    GuestStatus serving = await("n1", GuestStatus::isServing);
    assertThat(serving.detail()).contains("descriptor 3", "ListenAndServe");
    assertThat(serving.needsAttention()).isFalse();
    var waiting = visitor();
    try (waiting) {
      await("n1", GuestStatus::needsAttention);
    }
  }

  private static boolean isOpenOnTwo(GuestStatus guest) {
    return guest.isReady() && guest.gateways().size() == 2;
  }

  /** A guest that waits for a client, whose descriptor is then at 16. "bye" has its vector at 0. */
  private static byte[] afterAccepting(String code) {
    return starting(
        """
        (drop (call $accept (i32.const 3) (i32.const 0) (i32.const 16)))
        (if (global.get $unwinding) (then (return)))
        """
            + code);
  }

  private static byte[] starting(String code) {
    return Wat2Wasm.parse(
        """
        (module
          (import "wasi_snapshot_preview1" "sock_accept" (func $accept (param i32 i32 i32) (result i32)))
          (import "wasi_snapshot_preview1" "fd_write" (func $write (param i32 i32 i32 i32) (result i32)))
          (import "wasi_snapshot_preview1" "proc_exit" (func $exit (param i32)))
          (import "wasi_snapshot_preview1" "poll_oneoff" (func $poll (param i32 i32 i32 i32) (result i32)))
          (memory 2)
          (data (i32.const 0) "\\08\\00\\00\\00\\03\\00\\00\\00bye")
          (global $unwinding (mut i32) (i32.const 0))
          (func (export "asyncify_start_unwind") (param i32) (global.set $unwinding (i32.const 1)))
          (func (export "asyncify_stop_unwind") (global.set $unwinding (i32.const 0)))
          (func (export "asyncify_start_rewind") (param i32))
          (func (export "asyncify_stop_rewind"))
          (func (export "_start")
        """
            + code
            + "))");
  }

  private void start(int nodes, String settings) {
    cluster = TroupeCluster.ofVoters(nodes).config(settings).with(VmNode::get);
    cluster.start();
  }

  private Guests guests(String node) {
    return VmNode.get(cluster.system(node)).guests();
  }

  private GuestStatus await(String node, Predicate<GuestStatus> condition) {
    return join(guests(node).await(NAME, condition, LIMIT));
  }

  private Visitor visitor() throws IOException {
    return new Visitor(
        await("n1", now -> now.isServing() && !now.gateways().isEmpty()).gateways().get(0));
  }

  private long visitOnce() throws IOException {
    try (Visitor visitor = visitor()) {
      return visitor.visit();
    }
  }

  private static void refused(CompletionStage<?> call, Reason reason, String words) {
    assertThatThrownBy(() -> join(call))
        .cause()
        .hasMessageContaining(words)
        .isInstanceOfSatisfying(VmException.class, e -> assertThat(e.reason()).isEqualTo(reason));
  }

  private static <T> T join(CompletionStage<T> call) {
    return call.toCompletableFuture().join();
  }
}
