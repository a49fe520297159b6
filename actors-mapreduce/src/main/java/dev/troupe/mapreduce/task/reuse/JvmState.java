package dev.troupe.mapreduce.task.reuse;

import java.io.File;
import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.net.URLConnection;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeSet;

/**
 * The settings and threads that a JVM had before its first job. A job can change these through the
 * classes that {@link ClassRules} lets pass. Nothing is put back, since a class of the JDK may have
 * read the changed value, and keeps it.
 */
public final class JvmState {

  /** Troupe's classes and their compiled code take about 60 MiB, and its buffers 10. */
  private static final long MAX_OUTSIDE_HEAP = 256L << 20;

  /** Troupe's own objects take about 10 MiB, beside the caches that give way to a task. */
  private static final long MIN_HEAP_ALLOWED = 24L << 20;

  private final WatchedProperties properties = WatchedProperties.install();
  private final String zone = System.getProperty("user.timezone");
  private final Map<String, Object> settings = settings();
  private Set<Thread> threads = Set.of();
  private Set<String> descriptors = Set.of();

  private JvmState() {}

  /** Notes the state that every job is to find. */
  public static JvmState now() {
    // A sandbox shows each job's jar under the same path, by which the JDK would cache it.
    URLConnection.setDefaultUseCaches("jar", false);
    return new JvmState();
  }

  /**
   * Notes the threads and open files before a job. A built-in job may have left some, which run no
   * user's code.
   */
  public void beforeJob() {
    threads = Thread.getAllStackTraces().keySet();
    descriptors = descriptors();
  }

  private static Map<String, Object> settings() {
    return Map.of(
        "default locale",
        List.of(
            Locale.getDefault(),
            Locale.getDefault(Locale.Category.FORMAT),
            Locale.getDefault(Locale.Category.DISPLAY)),
        "standard streams",
        Arrays.asList(System.in, System.out, System.err),
        "standard streams' descriptors",
        List.of(FileDescriptor.in.valid(), FileDescriptor.out.valid(), FileDescriptor.err.valid()),
        "handler of uncaught exceptions",
        Optional.ofNullable(Thread.getDefaultUncaughtExceptionHandler()));
  }

  /** Names one thing that differs now. */
  Optional<String> change() {
    Map<String, Object> now = settings();
    return properties
        .changed()
        .map(name -> "the system property " + name)
        .or(
            () ->
                settings.keySet().stream()
                    .filter(name -> !settings.get(name).equals(now.get(name)))
                    .map(name -> "a change of the " + name)
                    .min(String::compareTo))
        .or(() -> Optional.of("a change of the default time zone").filter(any -> !hasItsZone()))
        .or(this::newThread);
  }

  private boolean hasItsZone() {
    return TimeZone.getDefault().equals(TimeZone.getTimeZone(zone));
  }

  private Optional<String> newThread() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !threads.contains(thread))
        .map(thread -> "the thread " + thread.getName())
        .findFirst();
  }

  /** Names a file that the job has left open. The collector closes only some kinds. */
  Optional<String> openFile() {
    return descriptors().stream()
        .filter(open -> !descriptors.contains(open))
        .map(open -> "the open file " + open)
        .findFirst();
  }

  /** Leaves out what the JVM opens at its first need and keeps. Only Linux has the list. */
  private static Set<String> descriptors() {
    Set<String> open = new TreeSet<>();
    File[] links = new File("/proc/self/fd").listFiles();
    for (File link : links == null ? new File[0] : links) {
      try {
        String file = Files.readSymbolicLink(link.toPath()).toString();
        if (!file.matches(".*\\.jar|/dev/u?random")) {
          open.add(file + " (" + link.getName() + ")");
        }
      } catch (IOException closedMeanwhile) {
        // As is the descriptor that has listed them.
      }
    }
    return open;
  }

  /** After a collection: names memory that jobs have added up, such as interned strings. */
  static Optional<String> growth() {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    long heap = memory.getHeapMemoryUsage().getUsed();
    long outside =
        memory.getNonHeapMemoryUsage().getUsed()
            + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
    if (heap > Math.max(MIN_HEAP_ALLOWED, Runtime.getRuntime().maxMemory() / 8)) {
      return Optional.of((heap >> 20) + " MiB in the heap");
    }
    return Optional.of((outside >> 20) + " MiB outside the heap")
        .filter(any -> outside > MAX_OUTSIDE_HEAP);
  }
}
