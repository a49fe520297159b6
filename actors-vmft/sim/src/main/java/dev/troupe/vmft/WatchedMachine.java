package dev.troupe.vmft;

import dev.troupe.vmft.machine.Input;
import dev.troupe.vmft.machine.ListenerUse;
import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.machine.Nondeterminism;
import dev.troupe.vmft.machine.Step;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A real machine that tells whether it was halted, and crashes on demand. */
final class WatchedMachine implements Machine {
  private final Machine machine;
  private final String node;
  private final int incarnation;
  private final Predicate<Input> crashesAt;
  private boolean isHalted;

  WatchedMachine(Machine machine, String node, int incarnation, Predicate<Input> crashesAt) {
    this.machine = machine;
    this.node = node;
    this.incarnation = incarnation;
    this.crashesAt = crashesAt;
  }

  boolean isLiveOn(String otherNode, int otherIncarnation) {
    return !isHalted && node.equals(otherNode) && incarnation == otherIncarnation;
  }

  @Override
  public Step run(List<Input> inputs, Nondeterminism nondeterminism) {
    Step step = machine.run(inputs, nondeterminism);
    return inputs.stream().anyMatch(crashesAt)
        ? new Step(step.outputs(), new Step.Crashed("a trap"))
        : step;
  }

  @Override
  public ListenerUse listenerUse() {
    return machine.listenerUse();
  }

  @Override
  public Optional<String> memoryShortage() {
    return machine.memoryShortage();
  }

  @Override
  public void raiseMemoryLimit() {
    machine.raiseMemoryLimit();
  }

  @Override
  public long position() {
    return machine.position();
  }

  @Override
  public int unread(long connection) {
    return machine.unread(connection);
  }

  @Override
  public int pages() {
    return machine.pages();
  }

  @Override
  public ByteBuffer page(int number) {
    return machine.page(number);
  }

  @Override
  public void writePage(int number, byte[] bytes) {
    machine.writePage(number, bytes);
  }

  @Override
  public byte[] registers() {
    return machine.registers();
  }

  @Override
  public void writeRegisters(byte[] registers) {
    machine.writeRegisters(registers);
  }

  @Override
  public void halt() {
    isHalted = true;
    machine.halt();
  }
}
