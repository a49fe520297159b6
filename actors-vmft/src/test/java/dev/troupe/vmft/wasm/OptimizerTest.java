package dev.troupe.vmft.wasm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import dev.troupe.vmft.machine.Step;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import run.endive.runtime.HostFunction;
import run.endive.runtime.ImportValues;
import run.endive.runtime.Instance;
import run.endive.wasm.Parser;

/** Rewritten code must compute what Endive's interpreter does. */
class OptimizerTest {
  private static final List<Long> EDGES =
      List.of(0L, 1L, -1L, 1L << 31, (1L << 31) - 1, 1L << 32, Long.MIN_VALUE, Long.MAX_VALUE);

  /** {@code $note} adds a value to a hash, which is the outcome of {@code $main}. */
  private static final String HASH =
      """
      (global $hash (mut i64) (i64.const 7))
      (func $note (param i64)
        (global.set $hash (i64.add (i64.mul (global.get $hash) (i64.const 1000003)) (local.get 0))))
      (func $result (export "result") (result i32)
        (call $main)
        (i32.wrap_i64 (i64.xor (global.get $hash) (i64.shr_u (global.get $hash) (i64.const 32)))))
      """;

  @Test
  void comparisonsAndWideningsAtTheEdges() {
    StringBuilder body = new StringBuilder();
    for (String type : List.of("i32", "i64")) {
      String a = type.equals("i32") ? "(i32.wrap_i64 (local.get 0))" : "(local.get 0)";
      for (String op : "eqz eq ne lt_s lt_u gt_s gt_u le_s le_u ge_s ge_u".split(" ", -1)) {
        String test =
            "(%s.%s %s %s)".formatted(type, op, a, op.equals("eqz") ? "" : a.replace('0', '1'));
        body.append(
            """
            (if %1$s (then (call $note (i64.const 1))) (else (call $note (i64.const 2))))
            (block (br_if 0 (i32.eqz %1$s)) (call $note (i64.const 3)))
            (call $note (select (i64.const 4) (i64.extend_i32_u %1$s) %1$s))
            """
                .formatted(test));
      }
    }
    String wide = "(i64.extend_i32_u (i32.wrap_i64 (local.get 0)))";
    body.append(
        "(call $note %1$s) (call $note (i64.extend_i32_s (i32.wrap_i64 %1$s)))".formatted(wide));
    for (long added : EDGES) {
      body.append(
          "(call $note (i64.extend_i32_s (i32.wrap_i64 (i64.add %s (i64.const %s)))))"
              .formatted(wide, added));
    }
    IntFunction<String> pair =
        i ->
            "(call $try (i64.const %s) (i64.const %s))"
                .formatted(EDGES.get(i / 8), EDGES.get(i % 8));
    assertAsInterpreted(
        "(func $try (param i64 i64) %s) (func $main %s)".formatted(body, all(64, pair)));
  }

  /** In the shape of Go's functions: each jump sets the next block, and goes to one switch. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void jumpsThroughASwitch(long seed) {
    Random random = new Random(seed);
    int blocks = 70;
    IntFunction<String> block =
        i ->
            """
            end
            (call $note (i64.const %s))
            (br_if $out (i32.eqz (local.tee $fuel (i32.sub (local.get $fuel) (i32.const 1)))))
            (if (i32.wrap_i64 (i64.shr_u (global.get $hash) (i64.const 63)))
              (then (local.set 0 (i32.const %s)) (br $switch)))
            """
                .formatted(i, random.nextInt(-2, blocks + 2));
    assertAsInterpreted(
        """
        (func $from (param i32) (local $fuel i32)
          (local.set $fuel (i32.const 100))
          block $out loop $switch %s (br_table %s (local.get 0)) %s end end)
        (func $main %s)
        """
            .formatted(
                "block ".repeat(blocks),
                all(blocks, i -> random.nextInt(blocks) + " "),
                all(blocks, block),
                all(blocks + 4, i -> "(call $from (i32.const %s))".formatted(i - 2))));
  }

  @Test
  void indirectCallsAmongFunctionsOfTwoTypes() {
    String pair = "(func $f%1$s (call $note (i64.const %1$s))) (func (param f32))";
    assertAsInterpreted(
        "%s (table funcref (elem %s)) (func $main %s)"
            .formatted(
                all(100, pair::formatted),
                all(100, "$f%s "::formatted),
                all(100, "(call_indirect (i32.const %s))"::formatted)));
  }

  @Test
  void globalsOfEachTypeAreSharedWithAFunctionThatIsInterpreted() {
    assertAsInterpreted(
        """
        (global $i (mut i32) (i32.const -3))
        (global $f (mut f32) (f32.const -1.5))
        (global $d (mut f64) (f64.const 2.5))
        (func $main
          (global.set $f (f32.add (global.get $f) (f32.convert_i32_s (global.get $i))))
          (call $large)
          (call $note (i64.reinterpret_f64 (global.get $d)))
          (call $note (i64.extend_i32_s (global.get $i))))
        (func $large
          (global.set $d (f64.add (global.get $d) (f64.promote_f32 (global.get $f)))) %s)
        """
            .formatted("(global.set $i (i32.sub (global.get $i) (i32.const 1)))".repeat(5001)));
  }

  @Test
  void aMethodThatWouldGrowTooLargeStaysAsItIs() {
    assertAsInterpreted(
        "(func $main (global.get $hash) %s (call $note))"
            .formatted("(global.set $hash) (global.get $hash)".repeat(6000)));
  }

  private static String all(int count, IntFunction<String> each) {
    return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining());
  }

  private static void assertAsInterpreted(String fields) {
    byte[] guest =
        Texts.guest(HASH + fields + "(func (export \"_start\") (call $proc_exit (call $result)))");
    ImportValues.Builder imports = ImportValues.builder();
    for (SystemCall call : SystemCall.values()) {
      String name = call.toString().toLowerCase(Locale.ROOT);
      imports.addFunction(
          new HostFunction(
              "wasi_snapshot_preview1", name, call.type(), (self, arguments) -> fail(name)));
    }
    Instance interpreted =
        Instance.builder(Parser.parse(guest))
            .withImportValues(imports.build())
            .withStart(false)
            .build();
    assertEquals(
        new Step.Exited((int) interpreted.export("result").apply()[0]),
        new Driven(Texts.loader().load(guest)).runAlone());
  }
}
