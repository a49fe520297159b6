package dev.troupe.aurora.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.dylibso.chicory.runtime.ByteArrayMemory;
import com.dylibso.chicory.runtime.ExportFunction;
import com.dylibso.chicory.runtime.HostFunction;
import com.dylibso.chicory.runtime.ImportValues;
import com.dylibso.chicory.runtime.Instance;
import com.dylibso.chicory.runtime.Memory;
import com.dylibso.chicory.runtime.WasmFunctionHandle;
import com.dylibso.chicory.runtime.alloc.MemAllocStrategy;
import com.dylibso.chicory.wasm.WasmModule;
import com.dylibso.chicory.wasm.types.FunctionImport;
import com.dylibso.chicory.wasm.types.MemoryLimits;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.types.AmbiguityCheck;
import io.roastedroot.sqlite4j.SQLiteModule;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;

/** One instance of SQLite's library: its C functions and its memory. For one thread at a time. */
final class Sqlite {
  /** The library is linked for this much memory, and cannot start with less. */
  static final int INITIAL_PAGES = 500;

  private static final WasmModule MODULE = SQLiteModule.load();

  /** The library's own stack has 64 KiB, too few for the depths that SQLite allows. */
  private static final int STACK_BYTES = 2 << 20;

  private static final int STACK_POINTER = 0;

  /** The far end of the stack. Only an overflow makes it differ from these zeros. */
  private static final byte[] STACK_END = new byte[2048];

  private static final int SCRATCH_BYTES = 16 << 10;

  private final Instance instance;
  final SystemCalls system;
  private final Map<String, ExportFunction> functions = new HashMap<>();
  private final int stack;
  private final int scratch;
  final Memory memory;
  final AmbiguityCheck ambiguities = new AmbiguityCheck();
  final TypedFunctions typed = new TypedFunctions(this);

  /** Space for two pointers that a function returns. */
  final int out;

  /** Takes the addresses of a call's context and of its array of arguments. */
  interface SqlFunction {
    void call(int context, int arguments);
  }

  /**
   * Starts the library.
   *
   * @param mustStop is its progress handler
   * @param function runs the SQL functions that were registered with {@code xFuncPtr}
   */
  Sqlite(DatabaseFile file, long maxBytes, BooleanSupplier mustStop, SqlFunction function) {
    system = new SystemCalls(file);
    ImportValues.Builder imports = ImportValues.builder();
    for (int i = 0; i < MODULE.importSection().importCount(); i++) {
      FunctionImport wanted = (FunctionImport) MODULE.importSection().getImport(i);
      String name = wanted.name();
      WasmFunctionHandle handle =
          switch (name) {
            case "xProgress" -> (self, args) -> new long[] {mustStop.getAsBoolean() ? 1 : 0};
            case "xFunc" ->
                (self, args) -> {
                  function.call((int) args[0], (int) args[2]);
                  return new long[0];
                };
            case "xStep", "xInverse", "xValue", "xFinal" ->
                (self, args) -> {
                  typed.call(name, (int) args[0], (int) args[args.length - 1]);
                  return new long[0];
                };
            default -> (self, args) -> new long[] {system.call(name, self.memory(), args)};
          };
      imports.addFunction(
          new HostFunction(
              wanted.module(), name, MODULE.typeSection().getType(wanted.typeIndex()), handle));
    }
    int maxPages = (int) (maxBytes / Memory.PAGE_SIZE);
    instance =
        Instance.builder(MODULE)
            .withMachineFactory(SqliteLoader::machine)
            .withMemoryLimits(new MemoryLimits(INITIAL_PAGES, maxPages))
            .withMemoryFactory(limits -> new ByteArrayMemory(limits, new GrowOnce(maxPages)))
            .withImportValues(imports.build())
            .build();
    memory = instance.memory();
    stack = call("malloc", STACK_BYTES);
    instance.global(STACK_POINTER).setValue((stack + STACK_BYTES) & -16);
    scratch = call("malloc", SCRATCH_BYTES);
    out = call("malloc", 8);
  }

  /** Each step would copy the whole memory, and doubling could pass the limit. */
  private record GrowOnce(int maxPages) implements MemAllocStrategy {
    @Override
    public int initial(int bytes) {
      return bytes;
    }

    @Override
    public int next(int current, int wanted) {
      return maxPages * Memory.PAGE_SIZE;
    }
  }

  int call(String function, long... args) {
    return (int) callLong(function, args);
  }

  long callLong(String function, long... args) {
    ExportFunction known = functions.get(function);
    if (known == null) {
      known = instance.export(function);
      functions.put(function, known);
    }
    long[] results = known.apply(args);
    return results == null || results.length == 0 ? 0 : results[0];
  }

  /** Calls a function that returns a C string; null becomes empty. */
  String text(String function, long... args) {
    int pointer = call(function, args);
    return pointer == 0 ? "" : memory.readString(pointer, call("strlen", pointer));
  }

  /** Lends a copy of the bytes, with a zero behind them. Returns SQLITE_NOMEM without space. */
  int with(byte[] bytes, IntUnaryOperator use) {
    int pointer = bytes.length < SCRATCH_BYTES ? scratch : call("malloc", bytes.length + 1L);
    if (pointer == 0) {
      return Connection.NOMEM;
    }
    memory.write(pointer, bytes);
    memory.writeByte(pointer + bytes.length, (byte) 0);
    int result = use.applyAsInt(pointer);
    if (pointer != scratch) {
      call("free", pointer);
    }
    return result;
  }

  int with(String text, IntUnaryOperator use) {
    return with(text.getBytes(UTF_8), use);
  }

  /** Refuses what {@code getBytes} would turn into a question mark. */
  static byte[] utf8(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    if (!new String(bytes, UTF_8).equals(text)) {
      throw new SqlException(SqlException.Reason.SQL, "a text has half of a surrogate pair");
    }
    return bytes;
  }

  void closeFiles() {
    system.closeFiles();
  }

  boolean stackOverflowed() {
    return !Arrays.equals(memory.readBytes(stack, STACK_END.length), STACK_END);
  }

  boolean hasGrown() {
    return memory.pages() > INITIAL_PAGES;
  }
}
