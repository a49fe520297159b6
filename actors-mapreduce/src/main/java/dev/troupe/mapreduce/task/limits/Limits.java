package dev.troupe.mapreduce.task.limits;

import java.util.OptionalLong;

/**
 * The limits of one attempt, and of all of a node's child JVMs together.
 *
 * @param keptFree the bytes of the machine's memory that large tasks must leave free
 * @param strict whether the kernel would kill the node together with a task, so that memory must
 *     never run out
 */
record Limits(Amounts ofOne, Amounts ofAll, long keptFree, boolean strict) {

  private static final long MIB = 1 << 20;

  /** What a JVM needs beside its heap: classes, compiled code, stacks and buffers. */
  private static final long BESIDE_HEAP = 256 * MIB;

  /**
   * Fills in what the settings leave to the machine. A node on a small machine seldom uses its
   * whole heap, so it reserves a quarter at most, and relies on {@link #keptFree}.
   *
   * @param machine its memory, and the processes that the node could still start
   */
  static Limits of(LimitSettings settings, Amounts machine, long nodeHeap, boolean strict) {
    int caution = strict ? 2 : 1;
    long keptFree = caution * Math.max(32 * MIB, Math.min(machine.memory() / 16, 512 * MIB));
    long reserved = Math.min(nodeHeap + BESIDE_HEAP + keptFree, caution * (machine.memory() / 4));
    long spareMemory = Math.max(machine.memory() - reserved, settings.memory().orElse(0));
    long spareProcesses =
        Math.max(
            Math.min(machine.processes() / 4 * 3, Resource.PROCESSES.max),
            settings.processes().orElse(2 * Resource.PROCESSES.min));
    long memory = settings.memoryOfAll().orElse(spareMemory);
    long processes = settings.processesOfAll().orElse(spareProcesses);
    // A refused fork fails whoever asks next, so one attempt must not be able to take them all.
    long half = Math.max(Resource.PROCESSES.min, processes / 2);
    return new Limits(
        new Amounts(settings.memory().orElse(memory), settings.processes().orElse(half)),
        new Amounts(memory, processes),
        keptFree,
        strict);
  }

  /** The RLIMIT_DATA of each process, so that none can fill the memory between two checks. */
  OptionalLong dataOfProcess() {
    return strict ? OptionalLong.of(ofOne.memory() + keptFree / 2) : OptionalLong.empty();
  }

  /** The largest heap that fits into an attempt's memory. */
  int heapMegabytes() {
    long memory = Math.min(ofOne.memory(), ofAll.memory());
    return (int) ((memory - Math.min(BESIDE_HEAP, memory / 4)) / MIB);
  }

  /** What the kernel allows one attempt. The slack lets the watch see who has too many. */
  Amounts hardOfOne() {
    return new Amounts(ofOne.memory(), ofOne.processes() + ofOne.processes() / 8);
  }

  /**
   * What the kernel allows all. The watch should come first, as the kernel would kill the largest
   * process or refuse the next fork, whoever has caused the shortage.
   */
  Amounts hardOfAll() {
    return ofAll.plus(new Amounts(keptFree, ofAll.processes() / 8));
  }
}
