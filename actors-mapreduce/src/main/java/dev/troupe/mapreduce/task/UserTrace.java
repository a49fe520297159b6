package dev.troupe.mapreduce.task;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.Set;

/** Makes a fault of what user code has thrown, with the part of its stack trace that is its own. */
final class UserTrace {

  private static final int LONGEST = 32 << 10;
  private static final int MOST_CAUSES = 20;

  /** Whoever calls user code: what lies below in the stack is the engine's. */
  private static final Set<String> CALLERS =
      Set.of(
          MapRun.class.getName(),
          ReduceRun.class.getName(),
          KeySample.class.getName(),
          TaskFaults.class.getName(),
          FormerRules.class.getName());

  private UserTrace() {}

  /**
   * The fault of an attempt whose user code has thrown this.
   *
   * @param where what it was doing
   * @param record that it was working on; -1 if there was none
   */
  static Fault fault(Throwable thrown, String where, long record) {
    Throwable cause = thrown;
    for (int i = 0; i < MOST_CAUSES && cause != null; i++) {
      cause.setStackTrace(cut(cause.getStackTrace()));
      cause = cause.getCause();
    }
    StringWriter text = new StringWriter();
    thrown.printStackTrace(new PrintWriter(text));
    String trace = text.toString().stripTrailing();
    return new Fault(
        Fault.Kind.USER_CODE,
        where + ": " + shortened(String.valueOf(thrown), 500) + source(thrown.getStackTrace()),
        shortened(trace, LONGEST),
        record,
        -1);
  }

  /** The innermost line in the package that the engine has called: not one of a library. */
  private static String source(StackTraceElement[] own) {
    return Arrays.stream(own)
        .filter(frame -> packageOf(frame).equals(packageOf(own[own.length - 1])))
        .findFirst()
        .filter(frame -> frame.getFileName() != null && frame.getLineNumber() > 0)
        .map(frame -> ", at " + frame.getFileName() + ":" + frame.getLineNumber())
        .orElse("");
  }

  private static String packageOf(StackTraceElement frame) {
    return frame.getClassName().substring(0, frame.getClassName().lastIndexOf('.') + 1);
  }

  private static StackTraceElement[] cut(StackTraceElement[] trace) {
    int end = trace.length;
    while (end > 0 && !isCaller(trace[end - 1])) {
      end--;
    }
    while (end > 0 && isCaller(trace[end - 1])) {
      end--;
    }
    while (end > 0 && end < trace.length && isOperator(trace[end - 1])) {
      end--;
    }
    // Without any caller it has all been the user's, in another thread.
    return end == 0 ? trace : Arrays.copyOf(trace, end);
  }

  /** A pipeline's operators call the user's functions, also from the JDK's collections. */
  private static boolean isOperator(StackTraceElement frame) {
    return frame.getClassName().startsWith("dev.troupe.mapreduce.pipeline.")
        || frame.getClassName().startsWith("java.util.");
  }

  private static boolean isCaller(StackTraceElement frame) {
    return CALLERS.contains(frame.getClassName());
  }

  private static String shortened(String text, int most) {
    return text.length() <= most ? text : text.substring(0, most) + " ...";
  }
}
