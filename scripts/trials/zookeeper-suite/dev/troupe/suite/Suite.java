package dev.troupe.suite;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs test methods side by side, and writes their verdicts. Arguments: a file of class names, a
 * pattern for the methods, and how many run at a time.
 */
public final class Suite {
  private static final String LIMIT = "180 s";

  /** Some tests take standard error for themselves. */
  private static final PrintStream PROGRESS = System.err;

  /** The methods of each of these share the standard streams or one port, or take all processors. */
  private static final Pattern IN_TURN =
      Pattern.compile("(ZooKeeperTest|ACLTest|SessionTest|TestInterProcessSemaphore).*");

  private record Method(String name, String id) {
    String batch() {
      return IN_TURN.matcher(name).replaceFirst("$1");
    }
  }

  /** Halts in any case, as the tests leave threads behind. */
  public static void main(String[] args) {
    try {
      run(Files.readAllLines(Path.of(args[0])), Pattern.compile(args[1]), Integer.parseInt(args[2]));
      Runtime.getRuntime().halt(0);
    } catch (Exception | Error e) {
      throw abort(e);
    }
  }

  /** Does not return. */
  static Error abort(Throwable why) {
    why.printStackTrace(PROGRESS);
    Thread.currentThread().setName("abort"); // which the fence lets through
    Runtime.getRuntime().halt(1);
    return new AssertionError(why);
  }

  private static void run(List<String> classes, Pattern wanted, int atOnce) throws Exception {
    Fence.raise();
    requireStandIn(ZooKeeperServer.class);
    requireStandIn(ServerCnxnFactory.class);
    Scope.divideSystemProperties();
    List<Method> methods = find(classes, wanted);
    Clusters.keep(atOnce + 2);
    AtomicInteger done = new AtomicInteger();
    Queue<String> lines = new ConcurrentLinkedQueue<>();
    List<Callable<Void>> tasks = new ArrayList<>();
    for (List<Method> batch : batches(methods)) {
      tasks.add(
          () -> {
            for (Method method : batch) {
              long began = System.nanoTime();
              List<Verdict> verdicts = attempt(method);
              long seconds = (System.nanoTime() - began) / 1_000_000_000;
              String count = done.incrementAndGet() + "/" + methods.size() + "\t" + seconds + " s\t";
              for (Verdict verdict : verdicts) {
                PROGRESS.println(count + verdict.line());
                lines.add(verdict.line());
              }
            }
            return null;
          });
    }
    for (Future<Void> task : Executors.newFixedThreadPool(atOnce).invokeAll(tasks)) {
      task.get();
    }
    Files.write(Path.of(System.getProperty("run") + ".txt"), lines.stream().sorted().toList());
  }

  /** What one thread runs in a row. The order stays, so that tests with like settings follow. */
  private static Collection<List<Method>> batches(List<Method> methods) {
    return methods.stream()
        .collect(Collectors.groupingBy(Method::batch, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  /** No server of ZooKeeper's can run without these classes. */
  private static void requireStandIn(Class<?> server) {
    if (!server.getProtectionDomain().equals(Suite.class.getProtectionDomain())) {
      throw new IllegalStateException("ZooKeeper's own " + server + " is on the class path");
    }
  }

  private static List<Method> find(List<String> classes, Pattern wanted) {
    TestPlan plan =
        LauncherFactory.create()
            .discover(request(classes.stream().map(DiscoverySelectors::selectClass).toList()));
    List<Method> methods = new ArrayList<>();
    for (TestIdentifier test : plan.getDescendants(plan.getRoots().iterator().next())) {
      if (test.getSource().orElse(null) instanceof MethodSource method) {
        String name = method.getJavaClass().getSimpleName() + "." + method.getMethodName();
        if (wanted.matcher(name).find()) {
          methods.add(new Method(name, test.getUniqueId()));
        }
      }
    }
    if (methods.isEmpty()) {
      throw new IllegalArgumentException("no test matches " + wanted);
    }
    return methods;
  }

  private static List<Verdict> attempt(Method method) {
    Scope.begin();
    List<Verdict> verdicts = new ArrayList<>();
    LauncherFactory.create()
        .execute(
            request(List.of(selectUniqueId(method.id()))),
            Verdict.listener(method.name(), verdicts::add));
    return verdicts;
  }

  private static LauncherDiscoveryRequest request(List<? extends DiscoverySelector> selectors) {
    return LauncherDiscoveryRequestBuilder.request()
        .selectors(selectors)
        .enableImplicitConfigurationParameters(false)
        .configurationParameter("junit.jupiter.execution.timeout.default", LIMIT)
        .configurationParameter(
            "junit.jupiter.execution.timeout.thread.mode.default", "SEPARATE_THREAD")
        .build();
  }
}
