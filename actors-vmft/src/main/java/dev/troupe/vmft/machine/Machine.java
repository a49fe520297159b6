package dev.troupe.vmft.machine;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A deterministic machine (§2.1): equal states, inputs and answers of {@link Nondeterminism} give
 * equal outputs and states. Its state is its pages and its registers. One thread at a time may call
 * it, except for {@link #halt}.
 */
public interface Machine {
  /** The size of a page. */
  int PAGE_BYTES = 64 << 10;

  /**
   * The behaviour of the system calls, which each step and each acknowledgement names. Both copies
   * must execute a step alike, so a change needs a new number, and waits for the cluster version.
   */
  int REVISION = 2;

  /**
   * Takes the inputs, and runs until the guest would block, has ended or has had its share of
   * system calls. It may be called at any time and without inputs, also before a timer is due.
   * Inputs for a connection that the guest has closed are ignored. What {@code nondeterminism}
   * throws passes through, and leaves the machine useless.
   */
  Step run(List<Input> inputs, Nondeterminism nondeterminism);

  /** The system calls so far, which stand in for the paper's count of instructions. */
  long position();

  /** The received bytes that the guest has not read; 0 for a connection that it does not have. */
  int unread(long connection);

  /** Whether the guest takes clients, as far as this copy has seen. */
  ListenerUse listenerUse();

  /** The limit that the guest's memory has met on this copy, if any, with the remedy. */
  Optional<String> memoryShortage();

  /** Takes this node's limit of memory, if that is higher. Only for a copy without a partner. */
  void raiseMemoryLimit();

  /** The size of the memory. It never shrinks. */
  int pages();

  /** A page, from position to limit, for reading until the next {@link #run}. */
  ByteBuffer page(int number);

  /** Overwrites a page, and lets the memory grow to contain it. */
  void writePage(int number, byte[] bytes);

  /** The state outside the memory, sockets included. Equal states give equal bytes. */
  byte[] registers();

  /** Takes the registers of another machine, after all of its pages. */
  void writeRegisters(byte[] registers);

  /** Ends a {@link #run} that is under way, and frees what the machine holds. From any thread. */
  void halt();
}
