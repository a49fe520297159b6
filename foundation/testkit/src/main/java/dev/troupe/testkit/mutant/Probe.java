package dev.troupe.testkit.mutant;

import static org.junit.platform.engine.discovery.ClassNameFilter.excludeClassNamePatterns;
import static org.junit.platform.engine.discovery.ClassNameFilter.includeClassNamePatterns;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;

import dev.troupe.testkit.judge.Undecided;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Steps of a program that runs against one mutant, in a JVM of its own: tests first, then
 * simulations seed by seed, then {@link #survived}. The first that notices the mistake says so, and
 * ends the program.
 */
public final class Probe {

  static final String CAUGHT = "CAUGHT by ";
  static final String SURVIVED = "SURVIVED";

  private static final int MOST = 160;

  /** Something without a blank, as the text that stands at a key. */
  private static final Pattern LONG_VALUE = Pattern.compile("(\\S{15})\\S{20,}(\\S{10})");

  private static final Witnesses WITNESSES = Witnesses.ofThisJvm();

  private Probe() {}

  /** Something that is played with a seed. */
  @FunctionalInterface
  public interface Play {
    /** Throws an {@link AssertionError} if something is wrong. */
    void run(long seed) throws Exception;
  }

  /** Plays a simulation. */
  public static void simulate(String name, long seed, Play simulation) {
    try {
      if (WITNESSES.includeSeed(name, seed)) {
        simulation.run(seed);
      }
    } catch (Throwable thrown) { // of whatever kind: the last line must say how it ended
      end(verdict(name, seed, thrown));
    }
  }

  /** Nobody has noticed anything. */
  public static void survived() {
    end(SURVIVED);
  }

  /**
   * A simulation that fails (a {@code SimFailure}, or another check) has caught the mistake. One
   * that had no memory left, or whose judge came to no end, has not: it would have to be looked at.
   */
  public static String verdict(String name, long seed, Throwable thrown) {
    if (thrown instanceof AssertionError && !isBroken(thrown)) {
      return CAUGHT + name + " | " + seed + " | " + firstLine(thrown.getMessage());
    }
    return "BROKEN: " + name + ", seed " + seed + ": " + firstLine(thrown.toString());
  }

  /**
   * A test that fails, in whatever way, has caught the mistake; but not one that had no time or no
   * memory left.
   */
  public static String ruleVerdict(String test, String which, Throwable thrown) {
    return thrown instanceof TimeoutException || isBroken(thrown)
        ? "BROKEN: " + test + " " + which + ": " + firstLine(String.valueOf(thrown))
        : CAUGHT + test + " | 0 | " + which;
  }

  /** A simulation wraps what its tasks throw, so the cause may be one that shows nothing. */
  private static boolean isBroken(Throwable thrown) {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof VirtualMachineError || cause instanceof Undecided) {
        return true;
      }
    }
    return false;
  }

  /** For one cell of a table: long values give way to their beginning and end. */
  private static String firstLine(String text) {
    String line = String.valueOf(text).lines().findFirst().orElse("");
    String brief = LONG_VALUE.matcher(line).replaceAll("$1...$2");
    return brief.length() <= MOST ? brief : brief.substring(0, MOST - 3) + "...";
  }

  /**
   * Runs the tests of a package, in their order.
   *
   * @param without patterns of class names that are left out, as those of simulations
   */
  public static void tests(String inPackage, String... without) {
    ClassNameFilter witnesses = name -> FilterResult.includedIf(WITNESSES.includeTest(name));
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectPackage(inPackage))
                .filters(
                    includeClassNamePatterns(".*Test"), // and not the hunt itself
                    excludeClassNamePatterns(without),
                    witnesses)
                .configurationParameter("junit.jupiter.execution.timeout.default", "60 s")
                .build(),
            new TestExecutionListener() {
              @Override
              public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (test.isTest() && result.getStatus() == TestExecutionResult.Status.FAILED) {
                  String place =
                      test.getUniqueId().replaceAll(".*\\[class:" + inPackage + "\\.", "");
                  String method = place.replaceAll("[\\[\\]]|method:|test-template:|\\(.*", "");
                  boolean oneOfMany = test.getUniqueId().contains("test-template-invocation");
                  String which = oneOfMany ? firstLine(test.getDisplayName()) : "";
                  end(ruleVerdict(method, which, result.getThrowable().orElse(null)));
                }
              }
            });
  }

  private static void end(String verdict) {
    System.out.println();
    System.out.println(verdict);
    System.out.flush();
    Runtime.getRuntime().halt(0);
  }
}
