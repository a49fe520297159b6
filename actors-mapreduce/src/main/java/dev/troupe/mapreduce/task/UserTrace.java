package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.pipeline.type.Site;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Makes a fault of what user code has thrown, with the part of its stack trace that is its own. */
final class UserTrace {

  private static final int LONGEST = 32 << 10;
  private static final int MAX_CAUSES = 20;
  private static final String OPERATORS = "dev.troupe.mapreduce.pipeline.";
  private static final String ENGINE = "dev\\.troupe\\.mapreduce\\.(api|task|formats)\\..*";

  /** Whoever calls user code: what lies below in the stack is the engine's. */
  private static final Set<String> CALLERS =
      Set.of(
          MapRun.class.getName(),
          ReduceRun.class.getName(),
          KeySample.class.getName(),
          TaskFaults.class.getName());

  private UserTrace() {}

  /**
   * The fault of an attempt whose user code has thrown this.
   *
   * @param where what it was doing
   * @param record that it was working on; -1 if there was none
   */
  static Fault fault(Throwable thrown, String where, long record) {
    causes(thrown).forEach(cause -> cause.setStackTrace(cut(cause.getStackTrace())));
    return fault(thrown, where, source(thrown.getStackTrace()), record);
  }

  /**
   * The fault of a pipeline. Its trace begins at the user's line, even if an operator has thrown.
   */
  static Fault ofPipeline(Throwable thrown, String where, long record) {
    Optional<Site> step = Site.blamedFor(thrown);
    Optional<Site> line = step;
    for (Throwable cause : causes(thrown)) {
      StackTraceElement[] trace = cut(cause.getStackTrace());
      Optional<Site> own = inFunction(trace, step);
      line = own.isPresent() ? own : line;
      cause.setStackTrace(trace);
    }
    StackTraceElement[] trace = thrown.getStackTrace();
    if (line.isPresent() && inFunction(trace, step).isEmpty()) {
      var first = new StackTraceElement("pipeline", "step", line.get().file(), line.get().line());
      thrown.setStackTrace(
          Stream.concat(Stream.of(first), Stream.of(trace)).toArray(StackTraceElement[]::new));
    }
    return fault(thrown, line.map(site -> site + ": ").orElse("") + where, "", record);
  }

  /** The innermost line of the user's, if a function has failed, and no method of a library. */
  private static Optional<Site> inFunction(StackTraceElement[] trace, Optional<Site> step) {
    List<StackTraceElement> own =
        Stream.of(trace)
            .takeWhile(frame -> !frame.getClassName().startsWith(OPERATORS))
            .filter(
                frame ->
                    frame.getModuleName() == null
                        || !frame.getModuleName().matches("(java|jdk)\\..*"))
            .filter(frame -> !frame.getClassName().matches(ENGINE) && frame.getFileName() != null)
            .toList();
    Optional<String> author =
        own.stream()
            .filter(frame -> step.isEmpty() || step.get().file().equals(frame.getFileName()))
            .reduce((inner, outer) -> outer)
            .map(UserTrace::packageOf);
    return own.stream()
        .filter(frame -> author.equals(Optional.of(packageOf(frame))))
        .map(frame -> new Site(frame.getFileName(), frame.getLineNumber()))
        .findFirst();
  }

  private static List<Throwable> causes(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).toList();
  }

  private static Fault fault(Throwable thrown, String where, String source, long record) {
    StringWriter text = new StringWriter();
    thrown.printStackTrace(new PrintWriter(text));
    String trace = text.toString().stripTrailing();
    return new Fault(
        Fault.Kind.USER_CODE,
        where + ": " + shortened(String.valueOf(thrown), 500) + source,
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
    return frame.getClassName().startsWith(OPERATORS)
        || frame.getClassName().startsWith("java.util.");
  }

  private static boolean isCaller(StackTraceElement frame) {
    return CALLERS.contains(frame.getClassName());
  }

  private static String shortened(String text, int max) {
    return text.length() <= max ? text : text.substring(0, max) + " ...";
  }
}
