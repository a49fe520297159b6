package dev.troupe.app.local;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.place.Place;
import dev.troupe.app.process.PidFile;
import dev.troupe.app.spec.ServiceSpecs;
import dev.troupe.app.status.ClusterFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts the JVM of a node, in a session of its own where the system can. */
public final class NodeLauncher {

  /**
   * What a voter gets where memory is short: a small heap, and the collector that needs no
   * processor of its own. The heap has its size from the start, as one that grows is collected as a
   * whole time and again before it has; what is never used of it takes no memory.
   */
  public static final String DEFAULT_JAVA_OPTIONS = "-Xms512m -Xmx512m -XX:+UseSerialGC";

  /**
   * Stand first, so that options may say otherwise: samples of buffers cost, and are for tests; an
   * end is better than a half-dead node when memory is out.
   */
  private static final List<String> OF_ALL =
      List.of(
          "-Dio.netty.leakDetection.level=disabled",
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:-UsePerfData");

  /**
   * A store is read all over, and with pages of 4 KB the processor looks most of them up anew. Of
   * Linux alone: other JVMs do not know the option, and would not start.
   */
  private static final List<String> OF_LINUX = List.of("-XX:+UseTransparentHugePages");

  /**
   * A node's classes stay. With the default of 21 MiB the JVM would collect the whole heap to look
   * for unused ones, which stops all nodes during their first job.
   */
  private static final String ROOM_FOR_CLASSES = "-XX:MetaspaceSize=96m";

  /** Huge pages outside the heap too, for a chunkserver's direct writes; from glibc 2.35 on. */
  private static final String HUGE_BUFFERS = "glibc.malloc.hugetlb=1";

  /**
   * For a large heap, which the JVM collects with G1 if it is not told otherwise; SerialGC knows
   * nothing of them. What is written at once stays for long, so a pause is as long as what is young
   * is large, and G1 learns that too late by itself. And what goes to other nodes or to the journal
   * at once fits into half a region, or the whole heap would be looked through for it.
   */
  private static final List<String> OF_G1 =
      List.of(
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:MaxGCPauseMillis=100",
          "-XX:G1MaxNewSizePercent=15",
          "-XX:G1HeapRegionSize=4m");

  /**
   * By default C2 compiles the same paths through Pekko, Kryo and Netty into many callers, and
   * takes a third of a node's processor time for minutes. These limits halve its work. Code that
   * was WebAssembly needs the inlining, so nodes with {@code HugeMethods} keep the defaults.
   */
  private static final List<String> LESS_INLINING =
      List.of("-XX:FreqInlineSize=120", "-XX:InlineSmallCode=800", "-XX:MaxInlineLevel=8");

  /**
   * Code that is hot only during a start: it reads settings, loads classes and links lambdas. C2
   * would spend most of a start on it, while the node's own code waits.
   */
  private static final List<String> HOT_AT_START =
      List.of(
          "com.typesafe.config.*",
          "java.util.jar.*",
          "jdk.internal.loader.*",
          "jdk.internal.org.objectweb.asm.*",
          "jdk.internal.classfile.*",
          "java.lang.invoke.InvokerBytecodeGenerator*",
          "java.lang.invoke.LambdaFormEditor*",
          "java.lang.invoke.LambdaForm$Name*",
          "java.lang.invoke.MethodType*");

  /**
   * Only C2 gives Java's AES-GCM the processor's instructions, and a call for each 16 KiB would
   * make it hot after hundreds of megabytes. S3, WebHDFS and the admin port encrypt with it.
   */
  private static final List<String> CIPHERS =
      Stream.of("GHASH", "GCTR", "CounterMode")
          .map(name -> "com.sun.crypto.provider." + name + "::*,0.02")
          .map("-XX:CompileCommand=CompileThresholdScaling,"::concat)
          .toList();

  /** Permits the direct buffers of Artery and Netty, native libraries, and Pekko's Unsafe. */
  private static final List<String> OPENED =
      List.of(
          "--add-opens=java.base/java.nio=ALL-UNNAMED",
          "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
          "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
          "--enable-native-access=ALL-UNNAMED",
          "-Dsun.misc.unsafe.memory.access=allow",
          "-Dio.netty.tryReflectionSetAccessible=true");

  private static final String HEAP = "-Xms%sm -Xmx%<sm -XX:+UseSerialGC";
  private static final Path SETSID = Path.of("/usr/bin/setsid");

  private final Optional<String> javaOptions;

  /**
   * @param javaOptions options of the nodes' JVMs, separated by blanks; else the defaults
   */
  public NodeLauncher(Optional<String> javaOptions) {
    this.javaOptions = javaOptions;
  }

  /**
   * Starts a node whose configuration is written, and writes down its pid. The default heap follows
   * the machine and the cluster's size.
   */
  Process start(Place place, ClusterFile cluster) {
    return start(place, javaOptions.orElseGet(() -> defaultOptions(place, cluster)));
  }

  private static String defaultOptions(Place place, ClusterFile cluster) {
    DefaultHeap heap =
        DefaultHeap.of(cluster.data(), cluster.places().size(), DefaultHeap.memoryBytes());
    long size = cluster.isWorker(place.name()) ? heap.worker() : heap.voter();
    int processors = Runtime.getRuntime().availableProcessors() / cluster.places().size();
    return HEAP.formatted(DefaultHeap.withRoles(size, processors, roles(place.configFile())));
  }

  private static List<String> roles(Path file) {
    return AddedRoles.namedIn(file, Optional.empty());
  }

  /**
   * Prints the JVM's options for the script's {@code troupe node}.
   *
   * @param args the number of nodes on this machine, the operator's options, and the command line
   */
  public static void main(String[] args) {
    List<String> roles =
        Stream.of(args)
            .skip(3)
            .flatMap(word -> roles(Path.of(word.replaceFirst("^--config=", ""))).stream())
            .toList();
    int nodes = Integer.parseInt(args[0]);
    int processors = Runtime.getRuntime().availableProcessors() / nodes;
    long heap = DefaultHeap.ofSingleNode(DefaultHeap.memoryBytes() / nodes, processors, roles);
    options(roles, args[1].isEmpty() ? HEAP.formatted(heap) : args[1]).forEach(System.out::println);
  }

  private static List<String> options(List<String> roles, String given) {
    List<String> declared =
        ServiceSpecs.of(roles).flatMap(it -> Stream.of(it.javaOptions())).distinct().toList();
    List<String> all = new ArrayList<>(OF_ALL);
    all.addAll(System.getProperty("os.name").equals("Linux") ? OF_LINUX : List.of());
    all.addAll(OF_G1);
    all.add(ROOM_FOR_CLASSES);
    all.addAll(declared.isEmpty() ? LESS_INLINING : declared);
    all.add("-XX:CompileCommand=quiet");
    // C2 gives up at once, and C1's code stays. "exclude" would leave them to the interpreter.
    HOT_AT_START.forEach(code -> all.add("-XX:CompileCommand=MaxNodeLimit," + code + "::*,1"));
    all.addAll(CIPHERS);
    Stream.of(given.split("\\s+")).filter(option -> !option.isEmpty()).forEach(all::add);
    all.addAll(OPENED);
    return all;
  }

  private static Process start(Place place, String options) {
    try {
      Files.createDirectories(place.stderrFile().getParent());
      ProcessBuilder node = new ProcessBuilder(command(place, options));
      node.environment().putIfAbsent("GLIBC_TUNABLES", HUGE_BUFFERS);
      Process process =
          node.redirectInput(new File("/dev/null"))
              .redirectOutput(ProcessBuilder.Redirect.to(place.stderrFile().toFile()))
              .redirectErrorStream(true)
              .start();
      PidFile.of(process.toHandle()).write(place.pidFile());
      return process;
    } catch (IOException e) {
      throw CommandFailure.failed("cannot start " + place.name() + ": " + e.getMessage(), e);
    }
  }

  private static List<String> command(Place place, String options) {
    List<String> command = new ArrayList<>();
    if (Files.isExecutable(SETSID)) {
      // Ctrl-C at the terminal is for the command that runs there, not for its nodes. As a child is
      // never the leader of a process group, setsid becomes the JVM and keeps the pid.
      command.add(SETSID.toString());
    }
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options(roles(place.configFile()), options));
    command.addAll(classArchive());
    command.add("-cp");
    command.add(System.getProperty("java.class.path"));
    command.add("dev.troupe.app.Main");
    command.add("node");
    command.add("--config");
    command.add(place.configFile().toString());
    return command;
  }

  /** The archive of classes that the script has made, if it was the script that started us. */
  private static List<String> classArchive() {
    String archive = System.getProperty("troupe.classes", "");
    if (archive.isEmpty() || !Files.isRegularFile(Path.of(archive))) {
      return List.of();
    }
    return List.of("-XX:SharedArchiveFile=" + archive, "-Xshare:auto", "-Xlog:disable");
  }
}
