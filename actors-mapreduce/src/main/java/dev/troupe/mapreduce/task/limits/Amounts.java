package dev.troupe.mapreduce.task.limits;

/** An amount of each {@link Resource}: a use, or a limit. */
record Amounts(long memory, long processes) {
  static final Amounts NONE = new Amounts(0, 0);

  long of(Resource resource) {
    return resource == Resource.MEMORY ? memory : processes;
  }

  Amounts plus(Amounts other) {
    return new Amounts(memory + other.memory, processes + other.processes);
  }

  Amounts max(Amounts other) {
    return new Amounts(Math.max(memory, other.memory), Math.max(processes, other.processes));
  }
}
