package dev.troupe.app.local;

import com.sun.management.OperatingSystemMXBean;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.spec.ServiceSpecs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The heaps, in MiB, of the nodes of one machine whose operator has given no options. They share a
 * quarter of its memory.
 */
public record DefaultHeap(long voter, long worker) {
  static final String FILE = "default-heap";

  /** The roles' default settings need so much. */
  private static final long MIN_OF_VOTER = 512;

  private static final long MIN_OF_WORKER = 256;

  /** SerialGC pauses for seconds with more. */
  private static final long MAX = 1024;

  /** The processors that the roles' own megabytes allow for. */
  private static final int FEW_PROCESSORS = 8;

  /** A task's shuffle takes 2 MiB, and other parts take their share of each mebibyte more. */
  private static final long OF_A_PROCESSOR = 8;

  /** The JVM tells its cgroup's limit as the machine's memory. */
  public static long memoryBytes() {
    return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
        .getTotalMemorySize();
  }

  private static long share(long bytesForNode) {
    return Math.min(MAX, (bytesForNode >> 20) / 4);
  }

  /**
   * For {@code troupe node}. Its roles get at most half the memory, or the kernel might kill it.
   */
  public static long ofSingleNode(long bytesForNode, int processors, List<String> roles) {
    long usual = Math.max(MIN_OF_VOTER, share(bytesForNode));
    return Math.max(usual, Math.min(withRoles(usual, processors, roles), (bytesForNode >> 20) / 2));
  }

  /**
   * The store may have filled the voters' heap, so the cluster's folder keeps it from shrinking.
   */
  public static DefaultHeap of(Path data, int nodes, long memoryBytes) {
    long share = share(memoryBytes / Math.max(1, nodes));
    Path file = data.resolve(FILE);
    try {
      String noted = Files.exists(file) ? Files.readString(file).strip() : "";
      long min = Math.max(MIN_OF_VOTER, noted.matches("\\d{1,7}") ? Long.parseLong(noted) : 0);
      long voter = share > min && note(file, share) ? share : min;
      return new DefaultHeap(voter, Math.max(MIN_OF_WORKER, share));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Enlarges a heap that is too small for these roles, on a node with so many processors. */
  public static long withRoles(long usual, int processors, List<String> roles) {
    long more = ServiceSpecs.of(roles).mapToLong(ServiceSpec::heapMegabytes).sum();
    long forTasks = OF_A_PROCESSOR * Math.max(0, processors - FEW_PROCESSORS);
    return more == 0 ? usual : Math.max(usual, MIN_OF_VOTER + more + forTasks);
  }

  /** A full disk ends no start: the heap then grows at a later one. */
  private static boolean note(Path file, long heap) {
    try {
      Disk.replace(file, heap + "\n");
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
