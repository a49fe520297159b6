package dev.troupe.vmft.wasm;

import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.machine.Program;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.objectweb.asm.MethodTooLargeException;
import run.endive.compiler.InterpreterFallback;
import run.endive.compiler.internal.ByteClassCollector;
import run.endive.compiler.internal.Compiler;
import run.endive.runtime.GlobalInstance;
import run.endive.runtime.HostFunction;
import run.endive.runtime.ImportValues;
import run.endive.runtime.Instance;
import run.endive.wasm.WasmEngineException;
import run.endive.wasm.WasmModule;
import run.endive.wasm.types.Import;
import run.endive.wasm.types.MutabilityType;
import run.endive.wasm.types.ValType;

/** A module as JVM classes. */
final class WasmProgram implements Program {
  /** A function with more instructions will hardly fit into a JVM method, and is interpreted. */
  private static final int MAX_INSTRUCTIONS = 20_000;

  private static final int FUNCTIONS_PER_CLASS = 512;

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
    Compiled compiled = compile(whole, MAX_INSTRUCTIONS);
    this.code = compiled.code();
    this.module = ModuleReader.withOnlyBodies(whole, compiled.interpreted());
    this.stacks = checked.stacks();
    this.calls =
        whole.importSection().stream().map(each -> SystemCall.of(each).orElseThrow()).toList();
    this.settings = settings;
    this.share = share;
    // A segment that lies outside its memory or table shows only here.
    ((GuestMemory) instantiate((function, call, arguments) -> arguments, 0).memory()).release();
    share.open(module).add(checked.outline().heapToKeep());
  }

  private record Compiled(
      Function<Instance, run.endive.runtime.Machine> code, Set<Integer> interpreted) {}

  /** Endive can find large functions by itself, but begins anew after each, which takes seconds. */
  private static Compiled compile(WasmModule module, int maxInstructions) {
    Set<Integer> interpreted = new HashSet<>();
    for (int i = 0; i < module.codeSection().functionBodyCount(); i++) {
      if (module.codeSection().getFunctionBody(i).instructions().size() > maxInstructions) {
        interpreted.add(module.importSection().importCount() + i);
      }
    }
    var compiler =
        Compiler.builder(module)
            .withClassCollectorFactory(ByteClassCollector::new)
            .withInterpreterFallback(InterpreterFallback.FAIL)
            .withInterpretedFunctions(interpreted)
            .withMaxFunctionsPerClass(FUNCTIONS_PER_CLASS);
    try {
      return new Compiled(GuestClasses.load(compiler.build().compile().collector()), interpreted);
    } catch (WasmEngineException e) {
      if (e.getCause() instanceof MethodTooLargeException && maxInstructions > 0) {
        return compile(module, maxInstructions / 2);
      }
      throw e;
    }
  }

  @Override
  public Machine boot(List<String> arguments, List<String> environment) {
    return new WasmMachine(this, arguments, environment, new Watchdog(settings.maxRun()));
  }

  Instance instantiate(Host host) {
    return instantiate(host, settings.maxPages());
  }

  private Instance instantiate(Host host, int maxPages) {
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
    long[] globals = new long[module.globalSection().globalCount()];
    AtomicInteger numbers = new AtomicInteger();
    return Instance.builder(module)
        .withGlobalFactory(
            (value, high, type, mutability) ->
                new Global(globals, numbers.getAndIncrement(), value, type, mutability))
        .withStart(false)
        .withImportValues(imports.build())
        .withMemoryFactory(
            limits ->
                new GuestMemory(
                    limits.initialPages(),
                    Math.min(limits.maximumPages(), maxPages),
                    globals,
                    share))
        .withMachineFactory(code)
        .build();
  }

  /** How code that is not rewritten reaches {@link GuestMemory#globals}. */
  private static final class Global extends GlobalInstance {
    private final long[] values;
    private final int number;

    @SuppressWarnings("deprecation") // a builder makes no subclass
    Global(long[] values, int number, long value, ValType type, MutabilityType mutability) {
      super(value, 0, type, mutability);
      this.values = values;
      this.number = number;
      values[number] = value;
    }

    @Override
    public long getValue() {
      return values[number];
    }

    @Override
    public long getValueLow() {
      return values[number];
    }

    @Override
    public void setValue(long value) {
      values[number] = value;
    }
  }

  CallStack stackOf(Instance instance) {
    return stacks.apply(instance);
  }
}
