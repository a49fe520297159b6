package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.sandbox.Sandbox;
import java.io.IOException;
import java.util.List;

/** Runs a child JVM's tasks in its {@link Sandbox}, and keeps that JVM to one user. */
final class SandboxedChild {

  /** Bubblewrap's first process in the sandbox, and the JVM. */
  private static final int OWN_PROCESSES = 2;

  /** Sends an order to the JVM, and waits for its answer. */
  interface Exchange {
    ChildAnswer run(ChildOrder order) throws IOException;
  }

  private final Sandbox sandbox;
  private final Process bubblewrap;

  /** Null until its first task. */
  private volatile String user;

  /** The kernel ends all processes of the sandbox with its first one. */
  private volatile List<ProcessHandle> first = List.of();

  SandboxedChild(Sandbox sandbox, Process bubblewrap) {
    this.sandbox = sandbox;
    this.bubblewrap = bubblewrap;
  }

  Sandbox sandbox() {
    return sandbox;
  }

  boolean suits(ChildDemand demand) {
    return demand.user().filter(name -> user == null || user.equals(name)).isPresent()
        && sandbox.hasNetwork() == demand.network();
  }

  void claim(String name) {
    user = name;
  }

  /** The JVM has connected by now. */
  ChildAnswer run(ChildOrder order, Exchange jvm) throws IOException {
    if (first.isEmpty()) {
      first = bubblewrap.children().toList();
    }
    ChildOrder inside;
    try {
      inside =
          order.map().isPresent()
              ? order.with(sandbox.enter(order.map().get()))
              : order.with(sandbox.enter(order.reduce().orElseThrow()));
    } catch (IOException e) {
      return ChildAnswer.of(Fault.of(Fault.Kind.DISK, "the sandbox cannot get its files: " + e));
    }
    ChildAnswer answer = jvm.run(inside);
    try {
      ChildAnswer outside = taken(order, answer);
      sandbox.clear();
      return outside;
    } catch (IOException e) {
      throw new Frames.BreachException(e.getMessage(), e);
    }
  }

  private ChildAnswer taken(ChildOrder order, ChildAnswer answer) throws IOException {
    if (order.map().isPresent() && answer.map().isPresent()) {
      return ChildAnswer.of(sandbox.leave(order.map().get(), answer.map().get()));
    } else if (order.reduce().isPresent() && answer.reduce().isPresent()) {
      return ChildAnswer.of(sandbox.leave(order.reduce().get(), answer.reduce().get()));
    } else if (answer.equals(ChildAnswer.NEEDS_NEW_JVM)) {
      return answer;
    }
    // The coordinator would repeat a stopped attempt without counting it.
    return ChildAnswer.of(
        answer
            .fault()
            .filter(fault -> fault.kind() != Fault.Kind.STOPPED)
            .orElseThrow(() -> new IOException("its answer is of another task")));
  }

  boolean isClean(List<ProcessHandle> processes) {
    return sandbox.isClean() && processes.size() <= OWN_PROCESSES;
  }

  void close() throws IOException {
    first.forEach(ProcessHandle::destroyForcibly);
    sandbox.close();
  }
}
