package dev.troupe.vmft.wasm;

import java.util.function.Function;
import run.endive.runtime.Instance;
import run.endive.runtime.Machine;
import run.endive.wasm.WasmModule;
import run.endive.wasm.types.FunctionType;
import run.endive.wasm.types.ValType;

/**
 * The stack of a module that went through Binaryen's {@code --asyncify}. On request its functions
 * write their locals to a buffer and return, and later read them back. The buffer begins with two
 * addresses: of its first free byte, and of its end.
 */
final class AsyncifyStack implements CallStack {
  private static final int HEADER = 8;

  private record Functions(
      int start, int startUnwind, int stopUnwind, int startRewind, int stopRewind) {}

  private final Functions functions;
  private final Machine code;
  private final GuestMemory memory;
  private byte[] saved = {};
  private int buffer;
  private boolean rewinding;
  private boolean unwinding;

  private AsyncifyStack(Functions functions, Instance instance) {
    this.functions = functions;
    this.code = instance.getMachine();
    this.memory = (GuestMemory) instance.memory();
  }

  /** Throws {@link IllegalArgumentException} if the module is not of this kind. */
  static Function<Instance, CallStack> of(WasmModule module) {
    Functions functions =
        new Functions(
            find(module, ModuleRules.START, FunctionType.empty()),
            find(module, "asyncify_start_unwind", FunctionType.accepting(ValType.I32)),
            find(module, "asyncify_stop_unwind", FunctionType.empty()),
            find(module, "asyncify_start_rewind", FunctionType.accepting(ValType.I32)),
            find(module, "asyncify_stop_rewind", FunctionType.empty()));
    return instance -> new AsyncifyStack(functions, instance);
  }

  private static int find(WasmModule module, String name, FunctionType type) {
    return ModuleRules.exported(module, name, type)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "the module cannot be paused, as it exports no %s; run it through: wasm-opt -O2 --asyncify IN.wasm -o OUT.wasm"
                        .formatted(name)));
  }

  @Override
  public boolean enter() {
    if (saved.length > 0) {
      openBuffer(saved.length);
      memory.write(buffer + HEADER, saved, HEADER, saved.length - HEADER);
      call(functions.startRewind(), buffer);
      rewinding = true;
    }
    try {
      call(functions.start());
    } catch (Trap trap) {
      throw unwinding ? new Trap("a stack overflow: its calls are too deep to be saved") : trap;
    }
    if (!unwinding) {
      return false;
    }
    call(functions.stopUnwind());
    saved =
        memory.readBytes(
            buffer,
            Math.max(HEADER, Math.min(GuestMemory.SPARE_BYTES, memory.readInt(buffer) - buffer)));
    memory.closeSpare();
    unwinding = false;
    return true;
  }

  @Override
  public void entered() {
    if (unwinding) {
      throw new IllegalStateException(
          "a system call while it was to pause; asyncify must cover all imports");
    }
    if (rewinding) {
      rewinding = false;
      call(functions.stopRewind());
      memory.closeSpare();
    }
  }

  @Override
  public void pause(int function) {
    openBuffer(HEADER);
    unwinding = true;
    call(functions.startUnwind(), buffer);
  }

  private void openBuffer(int used) {
    buffer = memory.openSpare();
    memory.writeI32(buffer, buffer + used);
    memory.writeI32(buffer + 4, buffer + GuestMemory.SPARE_BYTES);
  }

  private void call(int function, long... arguments) {
    code.call(function, arguments);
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
