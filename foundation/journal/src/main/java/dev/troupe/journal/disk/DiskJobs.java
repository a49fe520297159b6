package dev.troupe.journal.disk;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.dispatch.Dispatchers;
import org.slf4j.LoggerFactory;

/**
 * Runs what changes a node's folder, on the blocking dispatcher. Pekko terminates without waiting
 * for that dispatcher, and then the folder may be another ActorSystem's. So termination interrupts
 * the jobs that run, waits for them, and drops the others. They leave what a crash would.
 */
public final class DiskJobs implements Executor, Extension {

  /** Less than the 10 s that a coordinated shutdown gives to termination. */
  private static final int MAX_SECONDS = 8;

  private static final AbstractExtensionId<DiskJobs> ID =
      new AbstractExtensionId<>() {
        @Override
        public DiskJobs createExtension(ExtendedActorSystem system) {
          var jobs =
              new DiskJobs(system.dispatchers().lookup(Dispatchers.DefaultBlockingDispatcherId()));
          system.registerOnTermination(jobs::terminate);
          return jobs;
        }
      };

  private final Executor blocking;
  private final Set<Thread> running = new HashSet<>();
  private final CountDownLatch lastEnded = new CountDownLatch(1);
  private boolean terminated;

  DiskJobs(Executor blocking) {
    this.blocking = blocking;
  }

  /** Those of this ActorSystem. */
  public static DiskJobs of(ClassicActorSystemProvider system) {
    return ID.get(system);
  }

  @Override
  public void execute(Runnable job) {
    blocking.execute(
        () -> {
          if (begin()) {
            try {
              job.run();
            } finally {
              end();
            }
          }
        });
  }

  private synchronized boolean begin() {
    if (!terminated) {
      running.add(Thread.currentThread());
    }
    return !terminated;
  }

  private synchronized void end() {
    running.remove(Thread.currentThread());
    if (terminated && running.isEmpty()) {
      lastEnded.countDown();
    }
  }

  /** Returns whether any job runs. */
  private synchronized boolean interruptAll() {
    terminated = true;
    running.forEach(Thread::interrupt);
    return !running.isEmpty();
  }

  void terminate() {
    try {
      if (interruptAll() && !lastEnded.await(MAX_SECONDS, TimeUnit.SECONDS)) {
        LoggerFactory.getLogger(DiskJobs.class)
            .warn("the node's folder is still being written {} s after its stop", MAX_SECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
