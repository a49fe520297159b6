package dev.troupe.mapreduce.task.limits;

import dev.troupe.mapreduce.task.Fault;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Decides which containers end for their use, and what their jobs are told. */
final class LimitRules {

  /** A task with less memory is not the reason why a machine has none left. */
  private static final long ORDINARY = 512L << 20;

  /** How fast one processor can fill new memory. */
  private static final long MAX_BYTES_PER_MILLI = 8L << 20;

  /** How Java, Python, Perl and the shells report a refused fork. Rlimits leave no other trace. */
  private static final Pattern NO_FORK =
      Pattern.compile(
          "unable to create native thread|can't start new thread|Can(no|')t fork|error=11,"
              + "|(?s:fork.{0,400}Resource temporarily unavailable)");

  /**
   * A container at one moment.
   *
   * @param owner the user whose attempt it runs, or an administrator's job; empty if it is idle
   */
  record Seen(String id, Optional<String> owner, Amounts use) {}

  private LimitRules() {}

  /**
   * The ids of the containers that must end, with the reasons.
   *
   * @param available the bytes that the machine can still give
   */
  static Map<String, Fault> judge(Limits limits, List<Seen> all, long available) {
    Map<String, Fault> over = new TreeMap<>();
    for (Resource resource : Resource.values()) {
      for (Seen one : all) {
        if (one.use.of(resource) > limits.ofOne().of(resource)) {
          over.put(one.id, overOwn(limits, resource, "uses", one.use.of(resource)));
        }
      }
    }
    if (!over.isEmpty()) {
      return over;
    }
    for (Resource resource : Resource.values()) {
      long limit = limits.ofAll().of(resource);
      if (sum(all).of(resource) > limit) {
        String why =
            "the node's tasks together have passed their limit of %s, which %s changes"
                .formatted(resource.figure(limit), resource.settingOfAll());
        return giveWay(all, resource, one -> largest(resource, one.use, why));
      }
    }
    if (available < limits.keptFree()
        && all.stream().anyMatch(one -> limits.strict() || isLarge(limits, one.use))) {
      return giveWay(all, Resource.MEMORY, one -> onFullMachine(limits, one.use, held(all, one)));
    }
    return over;
  }

  /** The time in which tasks cannot take the memory that is free beyond {@code keptFree}. */
  static Duration untilFull(Limits limits, long available, int processors) {
    long bytesPerMilli = Math.min(processors, 8) * MAX_BYTES_PER_MILLI;
    return Duration.ofMillis(Math.max(2, (available - limits.keptFree()) / bytesPerMilli));
  }

  static Amounts sum(List<Seen> all) {
    return all.stream().map(Seen::use).reduce(Amounts.NONE, Amounts::plus);
  }

  /** What this attempt's owner has in all. */
  private static Amounts held(List<Seen> all, Seen attempt) {
    return sum(all.stream().filter(one -> one.owner.equals(attempt.owner)).toList());
  }

  private static boolean isIdle(Seen one) {
    return one.owner.isEmpty();
  }

  private static boolean isLarge(Limits limits, Amounts use) {
    return use.memory() > Math.min(ORDINARY, limits.ofAll().memory() / 2);
  }

  /** Idle JVMs go first. Then goes the largest attempt of the owner who holds the most. */
  private static Map<String, Fault> giveWay(
      List<Seen> all, Resource resource, Function<Seen, Fault> why) {
    if (all.stream().anyMatch(LimitRules::isIdle)) {
      return all.stream().filter(LimitRules::isIdle).collect(Collectors.toMap(Seen::id, why));
    }
    Seen victim =
        all.stream()
            .max(
                Comparator.comparingLong((Seen one) -> held(all, one).of(resource))
                    .thenComparingLong(one -> one.use.of(resource)))
            .orElseThrow();
    return Map.of(victim.id, why.apply(victim));
  }

  /**
   * The kernel has killed a process of an attempt for memory.
   *
   * @param atOwnLimit whether its cgroup was full
   */
  static Fault killed(Limits limits, boolean atOwnLimit, Amounts peak, Amounts ofOthers) {
    if (atOwnLimit) {
      return overOwn(limits, Resource.MEMORY, "needs more than", limits.ofOne().memory());
    } else if (isLarge(limits, peak) && peak.memory() > ofOthers.memory()) {
      return onFullMachine(limits, peak, peak);
    }
    return Fault.of(Fault.Kind.EXIT, "the kernel has killed the task, as memory ran out");
  }

  /** The kernel has refused an attempt a process. Others may be to blame, if they had many. */
  static Fault refused(Limits limits, Amounts peak, Amounts ofOthers) {
    long limit = limits.ofOne().processes();
    if (peak.processes() > limit) {
      return overOwn(limits, Resource.PROCESSES, "uses", peak.processes());
    } else if (ofOthers.processes() + limit > limits.ofAll().processes() / 4 * 3) {
      return refusedForOthers();
    }
    return lasting(
        "the task was refused a process or thread, and had %s when last counted; its limit is %s, which %s changes"
            .formatted(peak.processes(), limit, Resource.PROCESSES.setting()));
  }

  static Fault refusedForOthers() {
    return Fault.of(Fault.Kind.EXIT, "the task was refused a process, as others had too many");
  }

  /** Each busy process has its own claim on the processor, so many outweigh a nice value. */
  static boolean crowdsOut(long busyProcesses, int processors) {
    return busyProcesses > 4L * processors;
  }

  static boolean tellsOfRefusal(Fault fault) {
    return NO_FORK.matcher(fault.text() + "\n" + fault.trace()).find();
  }

  static boolean tellsOfKill(Fault fault) {
    return fault.text().endsWith(" signal 9") || fault.text().endsWith(" status 137");
  }

  /** A job has asked for a larger heap than it got, and has used that up. */
  static Fault heapCut(Limits limits, int askedMegabytes) {
    return lasting(
        "the task has used up a heap of %s MiB; job.heap-megabytes asks for %s, but no more fits into the limit of %s, which %s changes"
            .formatted(
                limits.heapMegabytes(),
                askedMegabytes,
                Resource.MEMORY.text(Math.min(limits.ofOne().memory(), limits.ofAll().memory())),
                limits.ofOne().memory() > limits.ofAll().memory()
                    ? Resource.MEMORY.settingOfAll()
                    : Resource.MEMORY.setting()));
  }

  private static Fault overOwn(Limits limits, Resource resource, String verb, long use) {
    return lasting(
        "the task %s %s; its limit is %s, which %s changes"
            .formatted(
                verb,
                resource.text(use),
                resource.figure(limits.ofOne().of(resource)),
                resource.setting()));
  }

  /** If its owner has little, something else has filled the machine, and another node may do. */
  private static Fault onFullMachine(Limits limits, Amounts use, Amounts ofOwner) {
    String why =
        "the machine has no more to spare, though %s allows %s; use less, or lower troupe.mapreduce.slots"
            .formatted(Resource.MEMORY.setting(), Resource.MEMORY.figure(limits.ofOne().memory()));
    Fault fault = largest(Resource.MEMORY, use, why);
    return ofOwner.memory() > limits.ofAll().memory() / 4
        ? fault
        : Fault.of(Fault.Kind.EXIT, fault.text());
  }

  private static Fault largest(Resource resource, Amounts use, String why) {
    return lasting("the task uses %s, and %s".formatted(resource.text(use.of(resource)), why));
  }

  /** A coordinator ends the job at once for this kind. */
  private static Fault lasting(String text) {
    return Fault.of(Fault.Kind.BAD_JOB, text);
  }
}
