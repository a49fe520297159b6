package dev.troupe.app.mapreduce.cli;

import dev.troupe.app.OwnThread;
import dev.troupe.app.process.ShutdownHooks;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Ends a command's job at Ctrl-C, also one whose input the registry is still listing. */
final class JobGuard implements AutoCloseable {

  private static final long ACCEPT_LIMIT_SECONDS = 10;
  private static final long KILL_LIMIT_SECONDS = 3;

  private final Consumer<String> kill;
  private final Consumer<String> say;
  private final Thread hook = new Thread(this::endJob, "troupe-job-kill");
  private final CompletableFuture<Void> accepted = new CompletableFuture<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile String job;
  private volatile boolean joined;
  private volatile boolean ending;

  JobGuard(Consumer<String> kill, Consumer<String> say) {
    this.kill = kill;
    this.say = say;
  }

  void submitting(String id) {
    job = id;
    Runtime.getRuntime().addShutdownHook(hook);
  }

  void accepted() {
    accepted.complete(null);
  }

  /** Whether this is another command's job, which Ctrl-C then leaves alone. */
  boolean joins(String id) {
    boolean first = job == null;
    joined = !id.equals(job);
    job = id;
    if (first) {
      Runtime.getRuntime().addShutdownHook(hook);
    }
    return joined;
  }

  /** Whether Ctrl-C has come, in which case this guard says what became of the job. */
  boolean isEnding() {
    return ending;
  }

  /** The registry cannot kill a job before it has accepted it. */
  void endJob() {
    ending = true;
    try {
      accepted.get(ACCEPT_LIMIT_SECONDS, TimeUnit.SECONDS);
      if (joined) {
        say.accept(
            "\ntroupe: the job %s goes on, as this command has only joined it: troupe mr kill %s"
                .formatted(job, job));
        return;
      }
      CompletableFuture.runAsync(() -> kill.accept(job), OwnThread::execute)
          .get(KILL_LIMIT_SECONDS, TimeUnit.SECONDS);
      say.accept("\ntroupe: the job " + job + " was ended");
    } catch (ExecutionException | TimeoutException | InterruptedException e) {
      say.accept("\ntroupe: the job " + job + " may go on: troupe mr status " + job);
    } finally {
      ended.complete(null);
    }
  }

  /** A command that ends by itself leaves the job alone, also if it has lost sight of it. */
  @Override
  public void close() {
    accepted.completeExceptionally(new IllegalStateException("the job was not accepted"));
    if (!ShutdownHooks.callOff(hook)) {
      // The hook needs the command's client. The JVM halts in any case when its hooks have ended.
      ended.join();
    }
  }
}
