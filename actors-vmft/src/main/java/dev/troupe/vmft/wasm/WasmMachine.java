package dev.troupe.vmft.wasm;

import dev.troupe.vmft.machine.Input;
import dev.troupe.vmft.machine.ListenerUse;
import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.machine.Nondeterminism;
import dev.troupe.vmft.machine.Registers;
import dev.troupe.vmft.machine.Step;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import run.endive.runtime.Instance;
import run.endive.runtime.WasmInterruptedException;

/**
 * A running module. Inputs reach it only in system calls, so their count takes the place of the
 * paper's instruction number (§2.1). A call that would block pauses the guest, and is made again in
 * the next run.
 */
final class WasmMachine implements Machine {
  /** Registers are stored in checkpoints, so their layout has a number. */
  private static final int FORMAT = 1;

  private final GuestMemory memory;
  private final CallStack stack;
  private final Sockets sockets;
  private final Wasi wasi;
  private final Watchdog watchdog;
  private long position;
  private Turn turn;
  private Step.Outcome end;
  private boolean hasWaited;

  WasmMachine(
      WasmProgram program, List<String> arguments, List<String> environment, Watchdog watchdog) {
    Instance instance = program.instantiate(this::systemCall);
    this.memory = (GuestMemory) instance.memory();
    this.stack = program.stackOf(instance);
    this.sockets = new Sockets(memory);
    this.wasi = new Wasi(memory, sockets, arguments, environment);
    this.watchdog = watchdog;
  }

  @Override
  public Step run(List<Input> inputs, Nondeterminism nondeterminism) {
    if (end != null) {
      return new Step(List.of(), end);
    }
    turn = new Turn(nondeterminism);
    inputs.forEach(input -> sockets.take(input, turn));
    Step.Outcome outcome = execute();
    hasWaited |= turn.wakeAt != Step.Waiting.AT_ONCE;
    if (outcome instanceof Step.Exited) {
      sockets.closeAll(turn);
    }
    if (!(outcome instanceof Step.Waiting)) {
      end = outcome;
    }
    return new Step(turn.outputs, outcome);
  }

  private Step.Outcome execute() {
    try {
      watchdog.begin();
      return stack.enter() ? new Step.Waiting(turn.wakeAt) : new Step.Exited(0);
    } catch (Wasi.Exit exit) {
      return new Step.Exited(exit.code);
    } catch (Turn.ChanceFailed failed) {
      throw (RuntimeException) failed.getCause();
    } catch (WasmInterruptedException e) {
      return new Step.Crashed(watchdog.reason());
    } catch (RuntimeException | StackOverflowError e) {
      return new Step.Crashed(reasonOf(e));
    } finally {
      watchdog.end();
    }
  }

  private static String reasonOf(Throwable trap) {
    for (Throwable cause = trap; cause != null; cause = cause.getCause()) {
      if (cause instanceof StackOverflowError) {
        return "a stack overflow";
      }
    }
    return trap instanceof Trap ? trap.getMessage() : "a trap: " + trap.getMessage();
  }

  private long[] systemCall(int function, SystemCall call, long[] arguments) {
    stack.entered();
    position++;
    int errno =
        turn.isOverAfterCall() && stack.canPause()
            ? Errno.BLOCKS
            : wasi.call(call, arguments, turn);
    if (errno == Errno.BLOCKS) {
      stack.pause(function);
    }
    return call == SystemCall.PROC_EXIT ? null : new long[] {errno};
  }

  @Override
  public ListenerUse listenerUse() {
    if (sockets.hasListened()) {
      return ListenerUse.USED;
    }
    return hasWaited ? ListenerUse.IGNORED : ListenerUse.UNKNOWN;
  }

  @Override
  public Optional<String> memoryShortage() {
    if (!memory.wasRefused()) {
      return Optional.empty();
    }
    String hint =
        stack instanceof GoStack
            ? "Go needs up to twice the size of its data"
            : "the module may also declare a maximum";
    return Optional.of(
        "it ran out of memory at its limit of %s MiB: raise %s.max-memory and restart the nodes (%s)"
            .formatted(
                Math.round(memory.maximumPages() * (double) PAGE_BYTES / (1 << 20)),
                WasmSettings.SECTION,
                hint));
  }

  @Override
  public void raiseMemoryLimit() {
    memory.raiseLimit();
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public int unread(long connection) {
    return sockets.unread(connection);
  }

  @Override
  public int pages() {
    return memory.pages();
  }

  @Override
  public ByteBuffer page(int number) {
    return memory.page(number);
  }

  @Override
  public void writePage(int number, byte[] bytes) {
    memory.growTo(number + 1);
    memory.write(number * PAGE_BYTES, bytes);
  }

  @Override
  public byte[] registers() {
    ByteArrayOutputStream bytes =
        new ByteArrayOutputStream(stack.saved().length + sockets.bytes() + 1024);
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(FORMAT);
      out.writeLong(position);
      out.writeInt(memory.pages());
      out.writeInt(memory.maximumPages());
      for (long global : memory.globals) {
        out.writeLong(global);
      }
      Registers.writeBytes(out, stack.saved());
      wasi.write(out);
      sockets.write(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  @Override
  public void writeRegisters(byte[] registers) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(registers))) {
      if (in.readByte() != FORMAT) {
        throw new IllegalArgumentException("the guest's state was written by a newer version");
      }
      position = in.readLong();
      memory.growTo(in.readInt());
      memory.limitTo(in.readInt());
      for (int i = 0; i < memory.globals.length; i++) {
        memory.globals[i] = in.readLong();
      }
      stack.restore(Registers.readBytes(in));
      wasi.read(in);
      sockets.read(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void halt() {
    watchdog.halt();
    memory.release();
  }
}
