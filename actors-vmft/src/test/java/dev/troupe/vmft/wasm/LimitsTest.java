package dev.troupe.vmft.wasm;

import static dev.troupe.vmft.wasm.Texts.guest;
import static dev.troupe.vmft.wasm.Texts.words;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.machine.Nondeterminism;
import dev.troupe.vmft.machine.Program;
import dev.troupe.vmft.machine.Step;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a guest does wrong ends that guest, with a reason. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LimitsTest {
  private static final String GROW_TO_THE_LIMIT =
      "(loop (br_if 0 (i32.ne (memory.grow (i32.const 1)) (i32.const -1)))) (call $proc_exit (memory.size))";

  private static byte[] starting(String body) {
    return guest(words(0, 262_140, 5) + "(func $main (export \"_start\") " + body + ")");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "(i32.store (i32.const 262141) (i32.const 1)) | a bad pointer: the access at 0x3fffd",
        "(drop (i64.load (i32.const -4))) | a bad pointer: the access at 0xfffffffc",
        "(drop (i32.load8_u offset=262143 (i32.const 1))) | a bad pointer: the access at 0x40000",
        "(i32.store8 offset=8 (i32.const -4) (i32.const 1)) | a bad pointer: the access at 0xfffffffc",
        "(drop (i32.load offset=0x7ffffffe (i32.const 0x7fffffff))) | a bad pointer",
        "(i64.store offset=262137 (i32.const 0) (i64.const 1)) | a bad pointer",
        "(memory.fill (i32.const 8) (i32.const 1) (i32.const -1)) | a bad pointer",
        "(memory.copy (i32.const 0) (i32.const 1) (i32.const 262144)) | a bad pointer",
        "(drop (call $fd_write (i32.const 1) (i32.const 0) (i32.const 1) (i32.const 8))) | a bad pointer",
        "(drop (call $random_get (i32.const 0) (i32.const 0x7fffffff))) | a bad pointer",
        "(unreachable) | a trap: ",
        "(drop (i32.div_u (i32.const 1) (i32.const 0))) | a trap: integer divide by zero",
        "(call $main) | a stack overflow"
      })
  void bothCopiesCrashAlike(String body, String reason) {
    Driven guest = new Driven(Texts.loader().load(starting(body)));
    assertCrashed(reason, guest.run());
    assertEquals(List.of(), guest.outputs);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(func (export \"_start\") (loop (br 0)))",
        "(func (export \"_start\") (loop (br_table 0 0 (i32.const 1))))",
        """
        (func (export "_start") (call $twice (i32.const 60)))
        (func $twice (param $n i32)
          (if (local.get $n) (then
            (call $twice (i32.sub (local.get $n) (i32.const 1)))
            (call $twice (i32.sub (local.get $n) (i32.const 1))))))
        """
      })
  void anEndlessLoopIsEnded(String functions) {
    WasmLoader impatient =
        new WasmLoader(new WasmSettings(64, Duration.ofMillis(50), 60), 64 << 20);
    assertCrashed("an endless loop", new Driven(impatient.load(guest(functions))).runAlone());
    assertFalse(Thread.interrupted());
  }

  /** No loop, and all calls come after the last entry into a caller. */
  @ParameterizedTest
  @CsvSource({
    "(memory.fill (i32.const 0) (i32.const 1) (i32.const 65536)), 1",
    "(i32.store (i32.const 0) (i32.rem_u (i32.const -1) (i32.or (i32.load (i32.const 0)) (i32.const 7)))), 1000"
  })
  void aLongWayOutOfARecursionIsEnded(String work, int times) {
    anEndlessLoopIsEnded(
        """
        (func (export "_start") (call $down (i32.const 1000)))
        (func $down (param $n i32)
          (if (local.get $n) (then (call $down (i32.sub (local.get $n) (i32.const 1)))))
          %s)
        (func $leaf %s)
        """
            .formatted("(call $leaf)".repeat(2000), work.repeat(times)));
  }

  @Test
  void aLoopOfSystemCallsPausesAtTheSameCallOnBothCopies() {
    Driven guest =
        new Driven(
            Texts.loader()
                .load(
                    starting(
                        "(loop (drop (call $sched_yield)) (br_if 0 (i32.eqz (global.get $unwinding))))")));
    assertEquals(new Step.Waiting(Step.Waiting.AT_ONCE), guest.run());
    assertEquals(4097, guest.machine.position());
  }

  @Test
  void haltEndsARun() {
    Machine machine =
        Texts.loader()
            .load(starting("(drop (call $random_get (i32.const 0) (i32.const 1))) (loop (br 0))"))
            .boot(List.of(), List.of());
    Nondeterminism halting =
        new Nondeterminism() {
          @Override
          public long clock() {
            throw new AssertionError();
          }

          @Override
          public byte[] random(int count) {
            new Thread(machine::halt).start();
            return new byte[count];
          }
        };
    assertCrashed("it was halted", machine.run(List.of(), halting).outcome());
    assertFalse(Thread.interrupted());
  }

  @Test
  void aCopyKeepsTheMemoryLimitOfTheNodeWhereTheGuestBegan() {
    byte[] file = starting(GROW_TO_THE_LIMIT);
    Program tight =
        new WasmLoader(new WasmSettings(9, Duration.ofMinutes(5), 60), 64 << 20).load(file);
    Driven guest = new Driven(Texts.loader().load(file));
    guest.machine = tight.boot(List.of(), List.of());
    assertEquals(new Step.Exited(9), guest.run());
  }

  @Test
  void aCopyFromACheckpointCanTakeAHigherLimit() {
    byte[] file = starting(GROW_TO_THE_LIMIT);
    Program tight =
        new WasmLoader(new WasmSettings(9, Duration.ofMinutes(5), 60), 64 << 20).load(file);
    Driven guest = new Driven(tight);
    guest.machine = Driven.copy(guest.machine, Texts.loader().load(file));
    guest.machine.raiseMemoryLimit();
    assertEquals(new Step.Exited(64), guest.run());
  }

  @Test
  void aFullNodeRefusesTheNewcomerAndLetsTheOthersGrowToTheirLimits() {
    Program program = new WasmLoader(Texts.SETTINGS, 10 << 20).load(starting(GROW_TO_THE_LIMIT));
    Driven first = new Driven(program);
    Driven second = new Driven(program);
    String refusal =
        assertThrows(IllegalStateException.class, () -> new Driven(program)).getMessage();
    assertTrue(refusal.startsWith("the node's heap has no room for 5 MiB more"), refusal);
    assertEquals(new Step.Exited(64), first.runAlone());
    first.machine.halt();
    assertEquals(new Step.Exited(64), new Driven(program).runAlone());
    assertEquals(new Step.Exited(64), second.runAlone());
    second.machine.halt();
  }

  @Test
  void guestsThatNobodyUsesLeaveTheirRoomToOthers() {
    WasmLoader loader = new WasmLoader(Texts.SETTINGS, 6 << 20);
    for (int i = 0; i < 2; i++) {
      assertEquals(new Step.Exited(0), new Driven(loader.load(starting(""))).runAlone());
    }
  }

  @Test
  void aFunctionTooLargeForTheJvmIsInterpreted() {
    String step = "(i32.store (i32.const 8) (i32.add (i32.load (i32.const 8)) (i32.const 1)))";
    byte[] file = starting(step.repeat(3300) + "(call $proc_exit (i32.load (i32.const 8)))");
    assertEquals(new Step.Exited(3300), new Driven(Texts.loader().load(file)).run());
  }

  private static void assertCrashed(String reason, Step.Outcome outcome) {
    String given = assertInstanceOf(Step.Crashed.class, outcome).reason();
    assertTrue(given.startsWith(reason), given);
  }
}
