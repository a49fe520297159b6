package dev.troupe.app.mapreduce.watch;

import dev.troupe.app.ExitCode;
import dev.troupe.app.OwnThread;
import dev.troupe.mapreduce.task.child.Frames;
import java.io.EOFException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** The JVM that makes a session's runs, one at a time. It prints on the session's terminal. */
public final class Runner {

  static final String SOCKET = "troupe.watch.socket";
  static final String CANCELLED = "-- cancelled by a newer save";

  private static final long MAX_OUTSIDE_HEAP = 192L << 20;

  /**
   * Asks for a run, which gets one {@link Answer}.
   *
   * @param written the digest of the {@link OwnOutput}, which so outlasts a runner
   */
  public record Order(String jar, String job, String written, long savedMillis) {
    static final Order CANCEL = new Order("", "", "", 0);
  }

  /** A runner is not fit for another run if that would find something of this one. */
  public record Answer(String written, boolean fit) {}

  /** One run, which an interrupt cancels. It returns a command's exit status. */
  public interface Work {
    int run(Order order, OwnOutput output) throws IOException, InterruptedException;
  }

  private final CommandLine command;
  private final Work work;
  private volatile boolean cancelled;
  private volatile boolean ending;
  private volatile boolean hadSpace = true;

  /** The command tells failures as if it had run alone. */
  public Runner(CommandLine command, Work work) {
    this.command = command;
    this.work = work;
  }

  /** Whether a session has started this JVM. */
  public static boolean isThisJvm() {
    return System.getProperty(SOCKET) != null;
  }

  /** Returns when the session is gone. */
  public int serve() throws IOException {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> ending = true, "troupe-runner-end"));
    var address = UnixDomainSocketAddress.of(System.getProperty(SOCKET));
    try (SocketChannel session = SocketChannel.open(address)) {
      var orders = new Frames.Reader<>(session, Order.class);
      var answers = new Frames.Writer<>(session, Answer.class);
      Thread run = null;
      while (true) {
        Order order = orders.read();
        cancelled = order.jar().isEmpty();
        if (cancelled) {
          run.interrupt();
        } else {
          run = begin(order, answers);
        }
      }
    } catch (EOFException gone) {
      return ExitCode.OK;
    }
  }

  /** A new thread has no thread-local values, and its interrupt closes no socket of ours. */
  private Thread begin(Order order, Frames.Writer<Answer> answers) {
    List<Object> before = state();
    OwnOutput output = new OwnOutput(order.written());
    FutureTask<Integer> result = new FutureTask<>(() -> work.run(order, output));
    Thread run = new Thread(result, "troupe-run");
    run.start();
    OwnThread.execute(
        () -> {
          boolean fit = false;
          try {
            fit = tell(result, order) && before.equals(state()) && hadSpace;
          } finally {
            answer(answers, new Answer(output.digest(), fit));
          }
          if (!cancelled) { // else the next run is about to begin
            hadSpace = hasSpace();
          }
        });
    return run;
  }

  private static void answer(Frames.Writer<Answer> answers, Answer answer) {
    try {
      answers.write(answer);
    } catch (IOException gone) {
      // The thread that reads the orders ends this JVM.
    }
  }

  /** Waits for the run's end. False after an error of the JVM, which may have broken a class. */
  private boolean tell(FutureTask<Integer> result, Order order) {
    Throwable failure = null;
    boolean done = false;
    try {
      done = result.get() == ExitCode.OK;
    } catch (ExecutionException e) {
      failure = e.getCause();
    } catch (InterruptedException e) {
      failure = e;
    }
    if (!ending) {
      if (failure != null && !cancelled) {
        explain(failure);
      }
      double seconds = (System.currentTimeMillis() - order.savedMillis()) / 1000.0;
      String end = done ? String.format(Locale.ROOT, "done in %.2f s", seconds) : "failed";
      command.getErr().println(cancelled && !done ? CANCELLED : lastLine(end));
      command.getErr().flush();
    }
    return !(failure instanceof VirtualMachineError
        || (failure != null && failure.getCause() instanceof VirtualMachineError));
  }

  private void explain(Throwable failure) {
    try {
      if (failure instanceof CommandLine.ParameterException usage) {
        command.getErr().println("troupe: " + usage.getMessage());
      } else if (failure instanceof Exception usual) {
        command.getExecutionExceptionHandler().handleExecutionException(usual, command, null);
      } else {
        failure.printStackTrace(command.getErr());
      }
    } catch (Exception e) {
      e.printStackTrace(command.getErr());
    }
  }

  static String lastLine(String end) {
    return "-- " + end + "; waiting for the next save";
  }

  /** What a program can change for the whole JVM. Troupe's own threads have its name. */
  private static List<Object> state() {
    Set<Thread> threads =
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> !thread.isDaemon() && !thread.getName().startsWith("troupe"))
            .collect(Collectors.toSet());
    return Arrays.asList(
        TimeZone.getDefault(), // first, as it sets a property
        new HashMap<>(System.getProperties()),
        Locale.getDefault(),
        Locale.getDefault(Locale.Category.FORMAT),
        System.out,
        System.err,
        threads);
  }

  /** The collection also unloads the run's classes, at a time when nobody waits. */
  private static boolean hasSpace() {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    memory.gc();
    return memory.getHeapMemoryUsage().getUsed() < Runtime.getRuntime().maxMemory() / 4
        && memory.getNonHeapMemoryUsage().getUsed() < MAX_OUTSIDE_HEAP;
  }
}
