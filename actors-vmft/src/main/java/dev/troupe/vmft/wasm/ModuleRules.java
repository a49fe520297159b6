package dev.troupe.vmft.wasm;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import run.endive.runtime.Memory;
import run.endive.wasm.WasmModule;
import run.endive.wasm.types.ExternalType;
import run.endive.wasm.types.FunctionBody;
import run.endive.wasm.types.FunctionImport;
import run.endive.wasm.types.FunctionType;
import run.endive.wasm.types.Global;
import run.endive.wasm.types.Instruction;
import run.endive.wasm.types.MemoryLimits;
import run.endive.wasm.types.OpCode;
import run.endive.wasm.types.ValType;

/**
 * Which modules can be guests: those that are deterministic (§2.1), and whose whole state is their
 * memory and their globals, since only these are copied to a backup.
 */
final class ModuleRules {
  static final String THREADS = "a guest cannot have threads, whose order no log could replay";
  static final String START = "_start";

  private static final int MAX_TABLE_ENTRIES = 1 << 20;
  private static final List<ValType> NUMBERS =
      List.of(ValType.I32, ValType.I64, ValType.F32, ValType.F64);

  /** WebAssembly 1.0 with sign extension, saturating conversions, and bulk operations on memory. */
  private static final Set<OpCode> ALLOWED = EnumSet.noneOf(OpCode.class);

  static {
    for (OpCode op : OpCode.values()) {
      int code = op.opcode();
      if (code <= 0xc4 || (code >= 0xfc00 && code <= 0xfc0b)) {
        ALLOWED.add(op);
      }
    }
    Arrays.stream(OpCode.values())
        .filter(
            op -> op.name().matches("THROW.*|TRY_TABLE|RETURN_CALL.*|CALL_REF|TABLE_.ET|DATA_DROP"))
        .forEach(ALLOWED::remove);
  }

  private ModuleRules() {}

  /** Throws {@link IllegalArgumentException} with the first rule that the module breaks. */
  static void check(WasmModule module, WasmSettings settings) {
    checkMemory(module, settings.maxPages());
    module.importSection().stream().forEach(each -> checkImport(module, (FunctionImport) each));
    require(
        exported(module, START, FunctionType.empty()).isPresent(),
        "the module exports no function _start; build a program with a main function");
    require(module.startSection().isEmpty(), "the module has a start section, which guests cannot");
    for (Global global : module.globalSection().globals()) {
      require(NUMBERS.contains(global.valueType()), "the module has a global that is not a number");
    }
    require(
        IntStream.range(0, module.tableSection().tableCount())
                .mapToLong(i -> module.tableSection().getTable(i).limits().min())
                .sum()
            <= MAX_TABLE_ENTRIES,
        "the module's tables have more than " + MAX_TABLE_ENTRIES + " entries");
    for (FunctionBody body : module.codeSection().functionBodies()) {
      body.instructions().forEach(ModuleRules::checkInstruction);
    }
  }

  private static void checkMemory(WasmModule module, int maxPages) {
    require(
        module.memorySection().filter(section -> section.memoryCount() == 1).isPresent(),
        "the module must define exactly one memory");
    MemoryLimits limits = memory(module);
    require(!limits.shared(), THREADS + ": its memory is shared");
    require(
        limits.initialPages() <= maxPages,
        "the module begins with %s KiB of memory, and %s.max-memory allows %s KiB"
            .formatted(
                limits.initialPages() * (Memory.PAGE_SIZE >> 10),
                WasmSettings.SECTION,
                maxPages * (Memory.PAGE_SIZE >> 10)));
  }

  private static void checkImport(WasmModule module, FunctionImport function) {
    String name = (function.module() + "." + function.name()).replaceAll("\\p{C}", "?");
    name = name.substring(0, Math.min(name.length(), 160));
    require(!function.name().equals("thread-spawn"), THREADS + ": it imports " + name);
    require(
        !function.module().equals("gojs"), "the module was built with GOOS=js; use GOOS=wasip1");
    var call = SystemCall.of(function);
    require(
        call.isPresent(),
        "the module imports " + name + ", which is not a function of WASI preview 1");
    require(
        call.get().type().equals(module.typeSection().getType(function.typeIndex())),
        "the module imports " + name + " with another type than that of WASI preview 1");
  }

  private static void checkInstruction(Instruction instruction) {
    OpCode op = instruction.opcode();
    if (!ALLOWED.contains(op)) {
      String name = op.name().toLowerCase(Locale.ROOT);
      throw new IllegalArgumentException(
          switch (op.opcode() >> 8) {
            case 0xfe -> THREADS + ": it has the instruction " + name;
            case 0xfd -> "the module uses SIMD, which guests cannot: " + name;
            default -> "the module has the instruction " + name + ", which guests cannot use";
          });
    }
  }

  static MemoryLimits memory(WasmModule module) {
    return module.memorySection().orElseThrow().getMemory(0).limits();
  }

  /** The index of a function that the module defines, and exports with this name and type. */
  static OptionalInt exported(WasmModule module, String name, FunctionType type) {
    return IntStream.range(0, module.exportSection().exportCount())
        .mapToObj(module.exportSection()::getExport)
        .filter(each -> each.name().equals(name) && each.exportType() == ExternalType.FUNCTION)
        .mapToInt(each -> each.index())
        .filter(index -> index >= module.importSection().importCount())
        .filter(index -> typeOf(module, index).equals(type))
        .findFirst();
  }

  /** The type of a function that the module defines. */
  static FunctionType typeOf(WasmModule module, int function) {
    return module
        .functionSection()
        .getFunctionType(function - module.importSection().importCount(), module.typeSection());
  }

  static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
