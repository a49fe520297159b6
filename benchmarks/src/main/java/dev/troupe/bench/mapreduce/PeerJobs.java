package dev.troupe.bench.mapreduce;

import dev.troupe.bench.launch.PeerLibraries;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Spark, DuckDB or Hadoop, in a JVM whose class path has only that peer and the user's program. */
public record PeerJobs(Kind kind, String version, String classPath) implements JobSystem {

  /** The peers, each with the name of its POM and its main class among the resources. */
  public enum Kind {
    SPARK("spark", "spark", "SparkJobs", "datasets", "Spark in local mode, with Datasets"),
    SPARK_RDD("spark-rdd", "spark", "SparkJobs", "rdd", "Spark in local mode, with RDDs"),
    SPARK_SQL("spark-sql", "spark", "SparkJobs", "sql", "Spark in local mode, with SQL"),
    DUCKDB("duckdb", "duckdb", "DuckDbJobs", "sql", "DuckDB in one process"),
    HADOOP("hadoop", "hadoop", "HadoopJobs", "mapreduce", "Hadoop's local runner");

    private final String label;
    private final String libraries;
    private final String main;
    private final String api;
    private final String setup;

    Kind(String label, String libraries, String main, String api, String setup) {
      this.label = label;
      this.libraries = libraries;
      this.main = main;
      this.api = api;
      this.setup = setup;
    }

    /** Whether it has a program for this work. */
    public boolean does(JobKind work) {
      return this == SPARK ? !work.isQuery() : api.equals("sql") == work.readsTables();
    }

    /** As on the command line. */
    @Override
    public String toString() {
      return label;
    }
  }

  private static final int HEAP_MEGABYTES_OF_CORE = 2048;

  /** The packages of the JDK that spark-submit opens and these jobs need. */
  private static final List<String> OPENED =
      Stream.of(
              "java.lang",
              "java.lang.invoke",
              "java.lang.reflect",
              "java.io",
              "java.net",
              "java.nio",
              "java.util",
              "java.util.concurrent",
              "java.util.concurrent.atomic",
              "jdk.internal.ref",
              "sun.nio.ch",
              "sun.nio.cs",
              "sun.util.calendar")
          .map(name -> "--add-opens=java.base/" + name + "=ALL-UNNAMED")
          .toList();

  /** Fetches the peer if necessary, and compiles its program into a subfolder of programs. */
  public static PeerJobs prepare(Kind kind, Path programs, Consumer<String> progress)
      throws IOException, InterruptedException {
    String pom = JobSources.ALL.text(kind.libraries + ".pom");
    Path folder = programs.resolve(kind.libraries);
    String libraries = PeerLibraries.classPath(pom, folder, progress);
    List<String> sources = new ArrayList<>(List.of(kind.main, "Requests", "Queries", "Tokens"));
    if (kind.libraries.equals("spark")) {
      sources.add("SparkTables");
    }
    Path classes = JobSources.ALL.compile(folder, libraries, sources.toArray(String[]::new));
    return new PeerJobs(kind, PeerLibraries.version(pom), classes + File.pathSeparator + libraries);
  }

  /** Adds the libraries of Delta Lake, and fetches them if necessary. */
  public PeerJobs withDeltaLake(Path programs, Consumer<String> progress)
      throws IOException, InterruptedException {
    String pom = JobSources.ALL.text("delta.pom");
    String delta = PeerLibraries.classPath(pom, programs.resolve("delta"), progress);
    return new PeerJobs(kind, version, classPath + File.pathSeparator + delta);
  }

  @Override
  public String name() {
    return kind.label;
  }

  @Override
  public boolean does(JobKind work) {
    return kind.does(work);
  }

  @Override
  public String setup() {
    return kind.setup + ", a thread for each core, from a local file to local files";
  }

  @Override
  public JobRunner start(Path folder) throws IOException {
    return start(folder, List.of());
  }

  /** Starts it with further options of the JVM. */
  JvmRunner start(Path folder, List<String> options) throws IOException {
    List<String> arguments = new ArrayList<>(OPENED);
    arguments.addAll(options);
    arguments.addAll(List.of("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-cp", classPath));
    String reducers = Integer.toString(MapReducePlan.REDUCERS);
    arguments.addAll(List.of(kind.main, folder.toString(), reducers, kind.api));
    long heap = (long) HEAP_MEGABYTES_OF_CORE * Runtime.getRuntime().availableProcessors();
    return JvmRunner.start(folder, heap, arguments);
  }
}
