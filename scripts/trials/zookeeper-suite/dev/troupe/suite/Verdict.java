package dev.troupe.suite;

import java.util.Arrays;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.slf4j.LoggerFactory;

/** How one test has ended. */
record Verdict(Kind kind, String name, String reason) {
  enum Kind {
    PASS,
    /** It has passed without a connection to a node, so it says nothing about them. */
    UNCONNECTED,
    FAIL,
    TIMEOUT,
    /** It reaches into ZooKeeper's server. */
    INAPPLICABLE,
    /** By its authors. */
    DISABLED
  }

  String line() {
    return kind + "\t" + name + "\t" + reason.replaceAll("\\s+", " ");
  }

  /** Hears the runs of one method, and ends the ensembles of each. */
  static TestExecutionListener listener(String method, Consumer<Verdict> verdicts) {
    return new TestExecutionListener() {
      @Override
      public void executionSkipped(TestIdentifier test, String reason) {
        verdicts.accept(new Verdict(Kind.DISABLED, method, reason));
      }

      @Override
      public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Kind passed = Scope.current().endEnsembles() > 0 ? Kind.PASS : Kind.UNCONNECTED;
        String run = test.getUniqueIdObject().getLastSegment().getValue();
        String name = run.startsWith("#") ? method + run : method;
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
          verdicts.accept(new Verdict(Kind.DISABLED, name, "an assumption does not hold"));
        } else if (result.getThrowable().isPresent()) {
          LoggerFactory.getLogger(Verdict.class).error(name, result.getThrowable().get());
          verdicts.accept(of(name, result.getThrowable().get()));
        } else if (test.isTest()) {
          verdicts.accept(new Verdict(passed, name, ""));
        }
      }
    };
  }

  private static Verdict of(String name, Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      String message = String.valueOf(cause.getMessage());
      if (cause instanceof LinkageError
          && message.matches("(?s).*(zookeeper.server|JMXEnv|ServerCnxnFactory|zkServer).*")) {
        return new Verdict(Kind.INAPPLICABLE, name, cause.toString());
      }
    }
    if (Arrays.stream(failure.getStackTrace())
        .anyMatch(frame -> frame.getMethodName().matches("validate\\w*Metrics"))) {
      return new Verdict(Kind.INAPPLICABLE, name, "it reads the server's metrics in this JVM");
    }
    boolean late =
        failure instanceof TimeoutException && failure.toString().contains(" timed out after ");
    return new Verdict(late ? Kind.TIMEOUT : Kind.FAIL, name, failure.toString());
  }
}
