package dev.troupe.vmft.wasm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.troupe.vmft.machine.Input;
import dev.troupe.vmft.machine.Step;
import org.junit.jupiter.api.Test;

/** With a module in the shape of Go's. {@code scripts/trial vm} runs the real compiler's. */
class GoStackTest {
  /**
   * The loop goes on with the function that {@code $next} names, as Go's does by return address.
   */
  private static final String PROGRAM =
      """
      (import "wasi_snapshot_preview1" "sock_accept" (func $accept (param i32 i32 i32) (result i32)))
      (import "wasi_snapshot_preview1" "sched_yield" (func $yield (result i32)))
      (import "wasi_snapshot_preview1" "proc_exit" (func $exit (param i32)))
      (memory 1)
      (global $next (mut i32) (i32.const 0))
      (global $yields (mut i32) (i32.const 0))
      (table funcref (elem $main $spin $end))
      (func (export "_start") (call $loop))
      (func $loop
        (loop (drop (call_indirect (param i32) (result i32) (i32.const 0) (global.get $next))) (br 0)))
      (func $main (param i32) (result i32)
        (global.set $next (i32.const 1))
        (drop (call $barrier (i64.const 0)))
        (call $accepting (i32.const 0)))
      (func $barrier (param i64) (result i64)
        (loop (drop (call $yielding (i32.const 0))) (br_if 0 (i32.lt_u (global.get $yields) (i32.const 5000))))
        (local.get 0))
      (func $spin (param i32) (result i32)
        (global.set $next (i32.add (i32.const 1) (i32.eq (global.get $yields) (i32.const 9999))))
        (call $yielding (i32.const 0)))
      (func $accepting (param i32) (result i32) (call $accept (i32.const 3) (i32.const 0) (i32.const 0)))
      (func $yielding (param i32) (result i32)
        (call $yield)
        (global.set $yields (i32.add (global.get $yields) (i32.const 1))))
      (func $end (param i32) (result i32)
        (call $exit (i32.add (global.get $yields) (i32.load (i32.const 0))))
        (i32.const 0))
      """;

  private static byte[] builtWith(String version, String fields) {
    String producers = "\11producers\1\10language\1\2Go" + (char) version.length() + version;
    String file =
        new String(Texts.module(fields), ISO_8859_1) + '\0' + (char) producers.length() + producers;
    return file.getBytes(ISO_8859_1);
  }

  @Test
  void pausesAndResumesButNotUnderTheWriteBarrier() {
    Driven guest = new Driven(Texts.loader().load(builtWith("go1.26.3", PROGRAM)));
    assertEquals(new Step.Waiting(Step.Waiting.AT_ONCE), guest.run());
    assertEquals(5001, guest.machine.position());
    assertEquals(new Step.Waiting(Step.Waiting.NEVER), guest.run());
    assertEquals(new Step.Waiting(Step.Waiting.AT_ONCE), guest.run(new Input.Connected(1)));
    assertEquals(new Step.Exited(10_000 + 4), guest.run());
  }

  @Test
  void otherVersionsAndOtherShapesAreRefused() {
    RefusalsTest.assertRefused("built with go1.21.0", builtWith("go1.21.0", PROGRAM));
    RefusalsTest.assertRefused("built with go1.260", builtWith("go1.260", PROGRAM));
    RefusalsTest.assertRefused(
        "without wasm-opt", builtWith("go1.26.3", PROGRAM + "(func (drop (call $yield)))"));
  }
}
