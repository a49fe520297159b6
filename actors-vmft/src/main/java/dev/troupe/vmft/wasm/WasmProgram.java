package dev.troupe.vmft.wasm;

import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.machine.Program;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import run.endive.compiler.InterpreterFallback;
import run.endive.compiler.MachineFactoryCompiler;
import run.endive.runtime.CompiledModule;
import run.endive.runtime.HostFunction;
import run.endive.runtime.ImportValues;
import run.endive.runtime.Instance;
import run.endive.wasm.WasmModule;
import run.endive.wasm.types.CodeSection;
import run.endive.wasm.types.FunctionBody;
import run.endive.wasm.types.Import;
import run.endive.wasm.types.MemoryLimits;

/** A module as JVM classes. */
final class WasmProgram implements Program {
  /**
   * A function with more instructions may not fit into a JVM method, and is then interpreted.
   * Endive finds that out by itself, but compiles the whole module anew for each such function.
   */
  private static final int SURELY_TOO_LARGE = 16_000;

  /** A function with fewer instructions and operands than this always fits. */
  private static final int SURELY_SMALL = 4_000;

  private static final int FUNCTIONS_PER_CLASS = 512;
  private static final FunctionBody COMPILED = new FunctionBody(List.of(), List.of());

  private final WasmModule module;
  private final Function<Instance, run.endive.runtime.Machine> code;
  private final Function<Instance, CallStack> stacks;
  private final List<SystemCall> calls;
  private final WasmSettings settings;
  private final HeapShare share;

  /** Carries out the system call of one import. */
  interface Host {
    long[] call(int function, SystemCall call, long[] arguments);
  }

  WasmProgram(WasmLoader.Checked checked, WasmSettings settings, HeapShare share) {
    WasmModule whole = checked.module();
    this.code = compile(whole);
    this.module = withoutCompiledBodies(whole);
    this.stacks = checked.stacks();
    this.calls =
        whole.importSection().stream().map(each -> SystemCall.of(each).orElseThrow()).toList();
    this.settings = settings;
    this.share = share;
    // A segment that lies outside its memory or table shows only here.
    ((GuestMemory) instantiate((function, call, arguments) -> arguments).memory()).release();
    share.open(this).add(checked.outline().heapToKeep());
  }

  private static Function<Instance, run.endive.runtime.Machine> compile(WasmModule module) {
    Set<Integer> interpreted = new HashSet<>();
    for (int i = 0; i < module.codeSection().functionBodyCount(); i++) {
      if (module.codeSection().getFunctionBody(i).instructions().size() > SURELY_TOO_LARGE) {
        interpreted.add(module.importSection().importCount() + i);
      }
    }
    var compiler =
        MachineFactoryCompiler.builder(module)
            .withInterpreterFallback(InterpreterFallback.SILENT)
            .withInterpretedFunctions(interpreted)
            .withMaxFunctionsPerClass(FUNCTIONS_PER_CLASS);
    return ((CompiledModule) compiler.compile()).machineFactory();
  }

  /**
   * Parsed instructions fill 200 MB for a web server in Go, and only the interpreter needs them.
   */
  private static WasmModule withoutCompiledBodies(WasmModule whole) {
    CodeSection.Builder bodies = CodeSection.builder();
    for (FunctionBody body : whole.codeSection().functionBodies()) {
      int size =
          body.localTypes().size()
              + body.instructions().stream().mapToInt(each -> 1 + each.operandCount()).sum();
      bodies.addFunctionBody(size < SURELY_SMALL ? COMPILED : body);
    }
    return WasmModule.builder()
        .withValidation(false)
        .setTypeSection(whole.typeSection())
        .setImportSection(whole.importSection())
        .setFunctionSection(whole.functionSection())
        .setTableSection(whole.tableSection())
        .setMemorySection(whole.memorySection().orElseThrow())
        .setGlobalSection(whole.globalSection())
        .setElementSection(whole.elementSection())
        .setDataSection(whole.dataSection())
        .setCodeSection(bodies.build())
        .build();
  }

  @Override
  public Machine boot(List<String> arguments, List<String> environment) {
    return new WasmMachine(this, arguments, environment, new Watchdog(settings.maxRun()));
  }

  Instance instantiate(Host host) {
    ImportValues.Builder imports = ImportValues.builder();
    for (int i = 0; i < calls.size(); i++) {
      int function = i;
      SystemCall call = calls.get(i);
      Import named = module.importSection().getImport(i);
      imports.addFunction(
          new HostFunction(
              named.module(),
              named.name(),
              call.type(),
              (self, arguments) -> host.call(function, call, arguments)));
    }
    return Instance.builder(module)
        .withStart(false)
        .withImportValues(imports.build())
        .withMemoryFactory(this::memory)
        .withMachineFactory(code)
        .build();
  }

  private GuestMemory memory(MemoryLimits limits) {
    return new GuestMemory(
        limits.initialPages(), Math.min(limits.maximumPages(), settings.maxPages()), share);
  }

  CallStack stackOf(Instance instance) {
    return stacks.apply(instance);
  }
}
