package dev.troupe.vmft.wasm;

import static dev.troupe.vmft.wasm.ModuleRules.require;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import run.endive.runtime.Instance;
import run.endive.wasm.WasmModule;
import run.endive.wasm.types.FunctionType;
import run.endive.wasm.types.Instruction;
import run.endive.wasm.types.OpCode;
import run.endive.wasm.types.ValType;

/**
 * The stack of a module from Go's compiler, which keeps frames and return addresses in the guest's
 * memory, so that it can switch goroutines. The JVM's frames can therefore be thrown away. To
 * resume, we call the import's wrapper again, and then the loop that finds each caller by its
 * return address ({@code wasm_pc_f_loop}). None of this is promised by Go.
 */
final class GoStack implements CallStack {
  /** Those with which {@code scripts/trial vm} has passed. */
  private static final List<String> TESTED = List.of("1.26");

  /** Takes the place at which to go on, and returns whether its caller must return as well. */
  private static final FunctionType RESUMABLE =
      FunctionType.of(List.of(ValType.I32), List.of(ValType.I32));

  private static final String COMPILED_FUNCTION = "func_";

  private static final class Paused extends RuntimeException {
    private static final long serialVersionUID = 1;

    Paused() {
      super(null, null, false, false);
    }
  }

  private final Instance instance;
  private final int start;
  private final int loop;
  private final int[] wrappers;
  private byte[] saved = {};

  private GoStack(Instance instance, int start, int loop, int[] wrappers) {
    this.instance = instance;
    this.start = start;
    this.loop = loop;
    this.wrappers = wrappers;
  }

  static void checkVersion(String version) {
    require(
        TESTED.stream().anyMatch(tested -> version.matches("go\\Q" + tested + "\\E(\\D.*)?")),
        "the module was built with %s, and guests are tested only with Go %s"
            .formatted(version, String.join(", ", TESTED)));
  }

  /** Throws {@link IllegalArgumentException} if the module is not as Go's linker leaves it. */
  static Function<Instance, CallStack> of(WasmModule module) {
    String changed =
        "the module is not as Go's linker leaves it; run a Go program without wasm-opt";
    int start = ModuleRules.exported(module, ModuleRules.START, FunctionType.empty()).orElseThrow();
    int[] wrappers = new int[module.importSection().importCount()];
    int loop = 0;
    for (int i = 0; i < module.codeSection().functionBodyCount(); i++) {
      int caller = wrappers.length + i;
      for (Instruction instruction : module.codeSection().getFunctionBody(i).instructions()) {
        if (instruction.opcode() != OpCode.CALL) {
          continue;
        }
        int called = (int) instruction.operand(0);
        if (called < wrappers.length) {
          require(
              wrappers[called] == 0 && ModuleRules.typeOf(module, caller).equals(RESUMABLE),
              changed);
          wrappers[called] = caller;
        } else if (caller == start) {
          loop = called;
        }
      }
    }
    require(loop != 0 && ModuleRules.typeOf(module, loop).equals(FunctionType.empty()), changed);
    int last = loop;
    return instance -> new GoStack(instance, start, last, wrappers);
  }

  @Override
  public boolean enter() {
    try {
      if (saved.length == 0) {
        instance.getMachine().call(start, new long[0]);
      } else {
        instance.getMachine().call(wrappers[ByteBuffer.wrap(saved).getInt()], new long[1]);
        instance.getMachine().call(loop, new long[0]);
      }
      return false;
    } catch (Paused paused) {
      return true;
    }
  }

  /**
   * Not while the runtime starts, which is outside the loop, nor under its write barrier, which
   * keeps values in locals and so has a type of its own. Both may read the clock, but never block.
   */
  @Override
  public boolean canPause() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .map(StackWalker.StackFrame::getMethodName)
                    .filter(name -> name.startsWith(COMPILED_FUNCTION))
                    .map(name -> Integer.valueOf(name.substring(COMPILED_FUNCTION.length())))
                    .filter(function -> function >= wrappers.length)
                    .filter(
                        function ->
                            !ModuleRules.typeOf(instance.module(), function).equals(RESUMABLE))
                    .findFirst()
                    .orElse(start)
                    .equals(loop));
  }

  @Override
  public void pause(int function) {
    saved = ByteBuffer.allocate(Integer.BYTES).putInt(function).array();
    throw new Paused();
  }

  @Override
  public byte[] saved() {
    return saved;
  }

  @Override
  public void restore(byte[] other) {
    saved = other;
  }
}
