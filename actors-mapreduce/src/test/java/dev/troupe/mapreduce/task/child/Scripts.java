package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.task.LocalSplits;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.SplitRun;
import dev.troupe.mapreduce.task.TestJobs;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Tasks that run each line of their input in a shell, and what tests ask about processes. */
final class Scripts implements Mapper<Long, String, String, Long> {

  @Override
  public void map(Long offset, String line, Context<String, Long> context) throws Exception {
    context.count("process", offset == 0 ? ProcessHandle.current().pid() : 0);
    new ProcessBuilder("sh", "-c", line).inheritIO().start().waitFor();
  }

  static MapTask task(SplitRun files, Path folder, String script, Map<String, String> parameters)
      throws IOException {
    Path input = Files.writeString(folder.resolve("script"), script);
    JobSpec job =
        TestJobs.spec(TestJobs.of(Scripts.class), input, folder.resolve("out"), parameters);
    return files.mapTask(job, 0, LocalSplits.of(job, 1 << 20).get(0));
  }

  /** A dead process stays listed until its parent asks for it, but has no command. */
  static boolean runs(long pid) {
    return ProcessHandle.of(pid).flatMap(process -> process.info().command()).isPresent();
  }

  static void awaitEnd(long pid) {
    Await.until("the end of process " + pid, () -> !runs(pid));
  }
}
