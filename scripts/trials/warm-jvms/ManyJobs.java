import dev.troupe.app.cli.TroupeCommand;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the commands of many pipelines in one JVM, and watches the node's task JVMs. */
public class ManyJobs {
  private static final List<String> QUERIES = List.of("Q1", "Q3", "Q6", "Q10");
  private static final Map<String, String> INPUTS =
      Map.of(
          "Q1", "lineitem",
          "Q3", "customer orders lineitem",
          "Q6", "lineitem",
          "Q10", "customer orders lineitem nation");

  /** The first half pays for the JIT compiler's code and for the heap's first use. */
  private static final double MOST_GROWTH_IN_SECOND_HALF = 1.15;

  private record Look(List<Long> pids, long mebibytes, long threads, long files, long nodeHeap) {}

  /** Takes the folder of the queries, the node's process and the number of pipelines. */
  public static void main(String[] arguments) throws IOException {
    System.setProperty("logback.configurationFile", "troupe-logback-silent.xml");
    long node = Long.parseLong(arguments[1]);
    int each = Math.max(1, Integer.parseInt(arguments[2]) / 10);
    System.out.println(
        "| pipelines | ms each | task JVMs | most MiB | most threads | most files | node, MiB | its live heap |");
    System.out.println("|---|---|---|---|---|---|---|---|");
    List<Look> looks = new ArrayList<>();
    for (int tenth = 0; tenth < 10; tenth++) {
      long began = System.nanoTime();
      for (int job = tenth * each; job < (tenth + 1) * each; job++) {
        run(arguments[0], job);
      }
      long millis = (System.nanoTime() - began) / 1_000_000 / each;
      Look look = look(node);
      looks.add(look);
      System.out.printf(
          "| %d | %d | %d | %d | %d | %d | %d | %d |%n",
          (tenth + 1) * each,
          millis,
          look.pids().size(),
          look.mebibytes(),
          look.threads(),
          look.files(),
          status(node, "VmRSS") >> 10,
          look.nodeHeap() >> 20);
    }
    Look half = looks.get(4);
    Look last = looks.get(9);
    // A busy machine may start a further JVM, which can outlast one of the first.
    check(last.pids().stream().anyMatch(looks.get(0).pids()::contains), "the first JVMs have ended");
    check(last.mebibytes() <= half.mebibytes() * MOST_GROWTH_IN_SECOND_HALF, "memory grows");
    check(last.files() <= half.files() + 10, "files stay open");
    System.exit(0);
  }

  private static void run(String sources, int job) throws IOException {
    String query = QUERIES.get(job % QUERIES.size());
    List<String> command = new ArrayList<>(List.of("mr", "run", sources + "/" + query + ".java"));
    Stream.of(INPUTS.get(query).split(" ")).forEach(table -> command.add("/tpch/" + table));
    command.add("/out/" + job);
    troupe(command.toArray(String[]::new));
    // A step of 25 meets each query in turn.
    if (job < QUERIES.size()) {
      troupe("gfs", "get", "-r", "/out/" + job, "first-" + query);
    } else if (job % 25 == 0) {
      troupe("gfs", "get", "-r", "/out/" + job, "later-" + job);
      for (File file : new File("first-" + query).listFiles()) {
        long differs = Files.mismatch(file.toPath(), Path.of("later-" + job, file.getName()));
        check(differs < 0, "pipeline " + job + " has another result");
      }
    }
  }

  private static void troupe(String... command) {
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said);
    int status = TroupeCommand.commandLineFor(command).setOut(out).setErr(out).execute(command);
    check(status == 0, Arrays.toString(command) + ": " + said);
  }

  private static Look look(long node) throws IOException {
    List<Long> pids =
        ProcessHandle.of(node)
            .orElseThrow()
            .children()
            .filter(child -> child.info().command().orElse("").endsWith("/java"))
            .map(ProcessHandle::pid)
            .toList();
    check(!pids.isEmpty(), "the node keeps no JVM");
    long kibibytes = 0;
    long threads = 0;
    long files = 0;
    for (long pid : pids) {
      kibibytes = Math.max(kibibytes, status(pid, "VmRSS"));
      threads = Math.max(threads, status(pid, "Threads"));
      files = Math.max(files, new File("/proc/" + pid + "/fd").list().length);
    }
    return new Look(pids, kibibytes >> 10, threads, files, liveHeap(node));
  }

  /** Only printed, as it rises and falls with the node's logs. AgeSoak runs long enough to judge it. */
  private static long liveHeap(long pid) throws IOException {
    Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    Process histogram = new ProcessBuilder(jcmd.toString(), "" + pid, "GC.class_histogram").start();
    String total =
        histogram.inputReader().lines().filter(line -> line.startsWith("Total")).toList().get(0);
    return Long.parseLong(total.split(" +")[2]);
  }

  private static long status(long pid, String name) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
        .filter(line -> line.startsWith(name + ":"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .sum();
  }

  private static void check(boolean holds, String otherwise) {
    if (!holds) {
      System.err.println(otherwise);
      System.exit(1);
    }
  }
}
