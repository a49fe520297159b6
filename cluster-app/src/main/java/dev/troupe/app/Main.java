package dev.troupe.app;

import dev.troupe.app.cli.TroupeCommand;
import dev.troupe.app.client.CommandLane;
import dev.troupe.app.frangipani.SocketWorkstation;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.mapreduce.JobClient;
import dev.troupe.app.mapreduce.source.JobSource;
import dev.troupe.mapreduce.task.NativeText;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Where the JVM starts: {@code ./troupe ARGS} and every node's process come through here. */
public final class Main {

  /** The commands of gfs and mr that always open the data lane. */
  private static final List<String> ON_LANE =
      List.of("logs", "append", "head", "fsck", "balance", "snapshot", "set-replication");

  private static final List<String> WITHOUT_CLUSTER = List.of("--local", "--explain");

  private static final List<String> FS_READS = List.of("ls", "stat", "cat");

  private static final String SELECTORS = "java.nio.channels.spi.SelectorProvider";
  private static final String EPOLL = "sun.nio.ch.EPollSelectorProvider";
  private static final String POOL_SIZE = "java.util.concurrent.ForkJoinPool.common.parallelism";

  private Main() {}

  /** Runs one command and ends the JVM with its exit status. */
  public static void main(String[] typed) {
    widenCommonPool();
    String[] args = withExactNames(typed);
    refuseGarbled(args);
    // The terminal belongs to the user: libraries of client commands log nowhere. A node names its
    // own configuration before the first logger is made.
    if (System.getProperty("logback.configurationFile") == null) {
      System.setProperty("logback.configurationFile", "troupe-logback-silent.xml");
      if (args.length > 0 && List.of("gfs", "mr", "fs").contains(args[0])) {
        int word = TroupeCommand.secondWord(args);
        prepare(args, word < args.length ? args[word] : "");
      }
    }
    // Or the first socket opens every jar to look for another provider.
    if (System.getProperty("os.name").equals("Linux")
        && System.getProperty(SELECTORS) == null
        && Class.forName(Object.class.getModule(), EPOLL) != null) {
      System.setProperty(SELECTORS, EPOLL);
    }
    // Or picocli opens every jar to look for Groovy.
    System.setProperty("picocli.disable.closures", "true");
    int status = TroupeCommand.commandLineFor(args).execute(args);
    System.out.flush();
    System.exit(status);
  }

  private static void prepare(String[] args, String command) {
    String group = args[0];
    if (group.equals("mr") && command.equals("run")) {
      JobSource.prepare(args);
    }
    if (group.equals("fs") && !FS_READS.contains(command)) {
      return; // a mount has a log
    }
    CommandLane.prepare();
    if (group.equals("fs")) {
      SocketWorkstation.prepare();
    } else if (ON_LANE.contains(command)) {
      CommandLane.readDefaults();
    } else if (group.equals("mr")) {
      if (Collections.disjoint(List.of(args), WITHOUT_CLUSTER)) {
        JobClient.prepare(command.equals("run"));
      }
    } else {
      GfsConnection.prepare();
    }
  }

  /**
   * On two processors Java 25 runs all callbacks of futures on one thread, where Java 17 starts a
   * thread for each. A callback that waits for a disk or a process would hold up the others.
   */
  private static void widenCommonPool() {
    if (Runtime.version().feature() >= 25 && System.getProperty(POOL_SIZE) == null) {
      int threads = Math.max(8, Runtime.getRuntime().availableProcessors());
      System.setProperty(POOL_SIZE, Integer.toString(threads));
    }
  }

  /** Only Frangipani's names may be any bytes. */
  private static String[] withExactNames(String[] args) {
    boolean takesAny = args.length > 0 && List.of("fs", "restore").contains(args[0]);
    return takesAny && String.join("", args).indexOf(0xFFFD) >= 0
        ? LocalNames.arguments(args)
        : args;
  }

  /** Bytes that the JVM cannot decode all become one character, so two keys would become one. */
  private static void refuseGarbled(String[] args) {
    for (String argument : args) {
      Optional<String> why = NativeText.garbled(argument);
      if (why.isPresent()) {
        System.err.println("troupe: the argument " + why.get());
        System.exit(ExitCode.USAGE);
      }
    }
  }
}
