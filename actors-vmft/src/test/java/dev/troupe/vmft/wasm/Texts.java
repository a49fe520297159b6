package dev.troupe.vmft.wasm;

import com.dylibso.chicory.wabt.Wat2Wasm;
import dev.troupe.vmft.machine.Program;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Small guests, from WebAssembly text. */
final class Texts {
  static final WasmSettings SETTINGS = new WasmSettings(64, Duration.ofMinutes(5), 60);

  static final String ASYNCIFY =
      """
      (global $unwinding (mut i32) (i32.const 0))
      (func (export "asyncify_start_unwind") (param i32) (global.set $unwinding (i32.const 1)))
      (func (export "asyncify_stop_unwind") (global.set $unwinding (i32.const 0)))
      (func (export "asyncify_start_rewind") (param i32))
      (func (export "asyncify_stop_rewind"))
      """;

  private Texts() {}

  static WasmLoader loader() {
    return new WasmLoader(SETTINGS, 256 << 20);
  }

  static byte[] module(String fields) {
    return Wat2Wasm.parse("(module " + fields + ")");
  }

  /** With all system calls as {@code $fd_read} and so on, and four pages. */
  static byte[] guest(String fields) {
    String imports =
        Arrays.stream(SystemCall.values()).map(Texts::imported).collect(Collectors.joining());
    return module(imports + "(memory 4)" + ASYNCIFY + fields);
  }

  private static String imported(SystemCall call) {
    String parameters =
        call.type().params().stream().map(Object::toString).collect(Collectors.joining(" "));
    return "(import \"wasi_snapshot_preview1\" \"%1$s\" (func $%1$s (param %2$s) %3$s))"
        .formatted(call, parameters, call.type().returns().isEmpty() ? "" : "(result i32)")
        .toLowerCase(Locale.ROOT);
  }

  /**
   * A guest that makes these calls, each as {@code fd_close 4}, and then sleeps for ever. It stores
   * the result of the n-th call in the n-th byte of its last page.
   */
  static Program script(String data, String... calls) {
    StringBuilder body =
        new StringBuilder(
            "(global $done (mut i32) (i32.const 0)) (func (export \"_start\") (local $errno i32)");
    for (int i = 0; i <= calls.length; i++) {
      String[] words =
          (i < calls.length ? calls[i] : "poll_oneoff 200000 201000 1 202000").split(" ", -1);
      var types = SystemCall.valueOf(words[0].toUpperCase(Locale.ROOT)).type().params();
      StringBuilder call = new StringBuilder("call $" + words[0]);
      for (int k = 1; k < words.length; k++) {
        call.append(
            " (%s.const %s)"
                .formatted(types.get(k - 1).toString().toLowerCase(Locale.ROOT), words[k]));
      }
      body.append(
          """
          (if (i32.eq (global.get $done) (i32.const %d)) (then
            (local.set $errno (%s))
            (if (global.get $unwinding) (then (return)))
            (i32.store8 offset=196608 (global.get $done) (local.get $errno))
            (global.set $done (i32.add (global.get $done) (i32.const 1)))))
          """
              .formatted(i, call));
    }
    String forEver = "(data (i32.const 200024) \"\\ff\\ff\\ff\\ff\\ff\\ff\\ff\\ff\")";
    return loader().load(guest(body + ")" + forEver + data));
  }

  /** A data segment of 32-bit numbers. */
  static String words(int address, int... values) {
    return Arrays.stream(values)
        .mapToObj(value -> "%08x".formatted(Integer.reverseBytes(value)).replaceAll("..", "\\\\$0"))
        .collect(Collectors.joining("", "(data (i32.const " + address + ") \"", "\")"));
  }
}
