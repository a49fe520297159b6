package dev.troupe.vmft.wasm;

import static dev.troupe.vmft.wasm.Texts.ASYNCIFY;
import static dev.troupe.vmft.wasm.Texts.module;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalsTest {
  private static final String START = "(func (export \"_start\"))";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "(import \"env\" \"system\" (func)) (memory 1) | imports env.system, which is not",
        "(import \"wasi_snapshot_preview1\" \"sock_connect\" (func)) (memory 1) | .sock_connect, which is not",
        "(import \"wasi_snapshot_preview1\" \"fd_close\" (func)) (memory 1) | .fd_close with another type",
        "(import \"wasi\" \"thread-spawn\" (func)) (memory 1) | cannot have threads",
        "(import \"env\" \"memory\" (memory 1)) | imports env.memory, which is not a function",
        "(import \"gojs\" \"debug\" (func)) (memory 1) | use GOOS=wasip1",
        "(memory 1) (func (drop (v128.const i64x2 0 0))) | SIMD",
        "(memory 1) (table 1 funcref) (func (table.copy (i32.const 0) (i32.const 0) (i32.const 0))) | table_copy",
        "(memory 1) (table 9000000 funcref) | tables have more than",
        "(memory 1) (global (mut funcref) (ref.null func)) | not a number",
        "(memory 1) (func $early) (start $early) | start section",
        "(memory 65) | max-memory allows 4096 KiB",
        "(memory 1) (data (i32.const 65536) \"x\") | leaves the memory",
        "(func) | exactly one memory"
      })
  void aModuleIsRefusedByName(String fields, String reason) {
    assertRefused(reason, module(fields + START + ASYNCIFY));
  }

  @Test
  void aModuleWithoutItsFunctionsIsToldHowToGetThem() {
    assertRefused("wasm-opt -O2 --asyncify", module("(memory 1)" + START));
    assertRefused("no function _start", module("(memory 1)" + ASYNCIFY));
  }

  /** As bytes, since the assembler's build knows no threads. */
  @ParameterizedTest
  @CsvSource({
    "050401030101, its memory is shared",
    "0209010165016d02030101, it imports the shared memory e.m",
    "010401600000 03020100 0503010001 070a01065f73746172740000 0a07010500fe03000b, instruction atomic_fence"
  })
  void threadsAreRefusedByName(String sections, String reason) {
    byte[] file = HexFormat.of().parseHex("0061736d01000000" + sections.replace(" ", ""));
    assertRefused(ModuleRules.THREADS, file);
    assertRefused(reason, file);
  }

  @Test
  void otherFilesAreNamed() {
    assertRefused("not a WebAssembly module", new byte[0]);
    assertRefused("not a WebAssembly module", "(module (memory 1))".getBytes(UTF_8));
    assertRefused("a component", HexFormat.of().parseHex("0061736d0d000100"));
    assertRefused("cut off", Arrays.copyOf(WasmLoader.counter(), 500));
  }

  @Test
  void aSmallFileThatDeclaresBillionsOfLocalsIsNotParsed() {
    assertRefused(
        "has no room", HexFormat.of().parseHex("0061736d01000000" + "0a0a010801ffffffff077f0b"));
  }

  /** A node ends when its heap is exhausted, so a huge array is as bad as a wrong exception. */
  @Test
  void damageIsRefusedWithoutLargeAllocations() {
    byte[] whole = WasmLoader.counter();
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    WasmLoader loader = Texts.loader();
    loader.check(whole);
    Random random = new Random(1);
    int refused = 0;
    for (int at = 8; at < whole.length; at++) {
      byte[] huge = whole.clone();
      byte[] number = {-1, -1, -1, -1, 1};
      System.arraycopy(number, 0, huge, at, Math.min(number.length, whole.length - at));
      byte[] other = whole.clone();
      other[at] = (byte) random.nextInt();
      for (byte[] damaged : new byte[][] {huge, other}) {
        long before = threads.getCurrentThreadAllocatedBytes();
        try {
          loader.check(damaged);
        } catch (IllegalArgumentException refusal) {
          assertTrue(refusal.getMessage().matches("(the module|a guest).*"), at + ": " + refusal);
          refused++;
        }
        assertTrue(threads.getCurrentThreadAllocatedBytes() - before < 32 << 20, "damage at " + at);
      }
    }
    assertTrue(refused > whole.length, "only " + refused + " were refused");
  }

  static void assertRefused(String reason, byte[] file) {
    String given =
        assertThrows(IllegalArgumentException.class, () -> Texts.loader().load(file)).getMessage();
    assertTrue(given.contains(reason), given);
  }
}
