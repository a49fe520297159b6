package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.api.JobSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;

/** Child JVMs that have no task, each kept for the next one of its job. */
final class Children {

  private record Idle(String job, ChildProcess child, long since) {}

  private final Path folder;
  private final List<Idle> idle = new ArrayList<>();
  private int started;
  private boolean closed;

  Children(Path folder) {
    this.folder = folder;
  }

  /** One that has run tasks of the job, or a new one. */
  ChildProcess take(String job, JobSpec spec, List<Path> classes) throws IOException {
    String name;
    synchronized (this) {
      for (Iterator<Idle> all = idle.iterator(); all.hasNext(); ) {
        Idle one = all.next();
        if (one.job.equals(job) && one.child.isAlive()) {
          all.remove();
          return one.child;
        }
      }
      name = "child-" + started++;
    }
    return ChildProcess.start(spec, classes, folder, name);
  }

  /** Keeps it for a while. */
  void giveBack(String job, ChildProcess child, long now) throws IOException {
    synchronized (this) {
      if (!closed) {
        idle.add(new Idle(job, child, now));
        return;
      }
    }
    child.close();
  }

  void endJob(String job) throws IOException {
    end(one -> one.job.equals(job));
  }

  /** Ends those that have waited since before this time. */
  void endOlderThan(long time) throws IOException {
    end(one -> one.since - time < 0);
  }

  void close() throws IOException {
    synchronized (this) {
      closed = true;
    }
    end(one -> true);
  }

  private void end(Predicate<Idle> which) throws IOException {
    List<Idle> ended;
    synchronized (this) {
      ended = idle.stream().filter(which).toList();
      idle.removeAll(ended);
    }
    for (Idle one : ended) {
      one.child.close();
    }
  }
}
