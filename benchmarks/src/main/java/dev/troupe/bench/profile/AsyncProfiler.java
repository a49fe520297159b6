package dev.troupe.bench.profile;

import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.launch.Action;
import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.Work;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Samples each JVM's stacks into a file for each work, and adds them up. */
public final class AsyncProfiler implements Profiler {
  /** A task's JVM is killed when its job ends, so its samples are saved this often. */
  private static final long SAVE_MILLIS = 250;

  private static final long END_SECONDS = 5;

  private final Asprof asprof;
  private final Path folder;
  private final Shares shares = new Shares();

  private AsyncProfiler(Asprof asprof, Path folder) {
    this.asprof = asprof;
    this.folder = folder;
  }

  /** Fetches the profiler into one folder, and empties the other for the stacks. */
  public static Profiler prepare(Path programs, Path stacks, Consumer<String> progress)
      throws IOException, InterruptedException {
    Asprof asprof = Asprof.fetch(programs, progress);
    Folders.empty(stacks);
    return new AsyncProfiler(asprof, stacks);
  }

  @Override
  public Stint during(Work work, String system, List<ProcessHandle> processes, Measuring measuring)
      throws IOException, InterruptedException {
    Path own =
        Files.createTempDirectory(folder, (system + "-" + work.name() + "-").replace(' ', '-'));
    Map<ProcessHandle, Path> files = new LinkedHashMap<>();
    for (ProcessHandle jvm : jvms(processes)) {
      unlessEnded(jvm, () -> asprof.start(jvm));
      files.put(jvm, own.resolve(jvm.pid() + ".collapsed"));
    }
    Map<ProcessHandle, Path> ofChildren = new LinkedHashMap<>(files);
    processes.forEach(ofChildren::remove);
    Stint stint = whileSaving(ofChildren, measuring);
    for (var file : files.entrySet()) {
      unlessEnded(file.getKey(), () -> asprof.save(file.getKey(), file.getValue(), true));
      if (Files.exists(file.getValue())) {
        shares.add(
            work.name(), system, Files.readAllLines(file.getValue(), StandardCharsets.ISO_8859_1));
      }
    }
    return stint;
  }

  /** Attaching sends a signal that would end any other program. */
  private static List<ProcessHandle> jvms(List<ProcessHandle> processes) {
    return processes.stream()
        .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
        .distinct()
        .filter(process -> process.info().command().orElse("").endsWith("/java"))
        .toList();
  }

  private static void unlessEnded(ProcessHandle jvm, Action call)
      throws IOException, InterruptedException {
    try {
      if (jvm.isAlive()) {
        call.run();
      }
    } catch (IOException failed) {
      if (jvm.onExit().completeOnTimeout(null, END_SECONDS, TimeUnit.SECONDS).join() == null) {
        throw failed;
      }
    }
  }

  private Stint whileSaving(Map<ProcessHandle, Path> files, Measuring measuring)
      throws IOException, InterruptedException {
    CountDownLatch done = new CountDownLatch(1);
    Thread saving = new Thread(() -> saveUntil(done, files), "bench-profiler");
    saving.start();
    try {
      return measuring.run();
    } finally {
      done.countDown();
      saving.join();
    }
  }

  private void saveUntil(CountDownLatch done, Map<ProcessHandle, Path> files) {
    try {
      while (!done.await(SAVE_MILLIS, TimeUnit.MILLISECONDS)) {
        for (var file : files.entrySet()) {
          unlessEnded(file.getKey(), () -> asprof.save(file.getKey(), file.getValue(), false));
        }
      }
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException("the profile may lack samples of child JVMs", e);
    }
  }

  @Override
  public String report() {
    return "\n\n" + shares.table() + "\nThe stacks are in " + folder;
  }
}
