package dev.troupe.bench.cli;

import dev.troupe.bench.drive.DiskProbe;
import dev.troupe.bench.result.Figures;
import dev.troupe.bench.result.Machine;
import dev.troupe.bench.result.Measured;
import dev.troupe.bench.result.Report;
import dev.troupe.bench.result.Transport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** What the benchmarks have in common: where they write, and what they say. */
final class Reporting {
  /** Benchmarks empty this folder, so its name must be nobody else's. */
  static final String DATA = "troupe-bench-data";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--folder",
      paramLabel = "FOLDER",
      defaultValue = "${sys:troupe.bench.folder:-target/bench}",
      description =
          "Folder for the nodes' data and the report; its disk affects the result (default: "
              + "${DEFAULT-VALUE}).")
  private Path folder;

  private Machine machine;

  void print(String table) {
    spec.commandLine().getOut().println(table);
  }

  /** The file of a report of this time. */
  Path file(String benchmark, Instant at, String extension) {
    return folder.resolve(Report.name(benchmark, at) + "." + extension);
  }

  /** The time that a report has. */
  static Instant now() {
    return Instant.now().truncatedTo(ChronoUnit.SECONDS);
  }

  Path data() {
    return folder.toAbsolutePath().resolve(DATA);
  }

  /** Where nodes write; of this benchmark alone. */
  Path data(String benchmark) {
    return data().resolve(benchmark);
  }

  /** Where a benchmark keeps what it has fetched or compiled, from one call to the next. */
  Path programs(String benchmark) {
    return folder.toAbsolutePath().resolve("programs").resolve(benchmark);
  }

  /** Where the stacks of a benchmark's last profile stay. */
  Path profiles(String benchmark) {
    return folder.toAbsolutePath().resolve("troupe-bench-profiles").resolve(benchmark);
  }

  /** Looks at the machine, and says what it is; for a benchmark with the default transport. */
  void begin() throws IOException {
    begin(Transport.DEFAULT);
  }

  /** The same with another transport. */
  void begin(Transport transport) throws IOException {
    begin(transport, "without TLS");
  }

  /** Likewise for a benchmark that may run on a cluster of {@code init}. */
  void begin(RoundTripOption roundTrip) throws IOException {
    begin(Transport.DEFAULT, roundTrip.isGiven() ? "with TLS" : "without TLS");
  }

  private void begin(Transport transport, String tls) throws IOException {
    machine();
    progress("transport between Troupe's nodes: " + transport.label() + ", " + tls);
  }

  /** Looks at the machine, and says what it is. */
  Machine machine() throws IOException {
    machine = Machine.here(DiskProbe.medianSync(folder));
    progress(machine.describe());
    return machine;
  }

  /** Says how each system is set up, and returns their versions by name. */
  Map<String, String> introduce(List<? extends Measured> systems) {
    Map<String, String> versions = new LinkedHashMap<>();
    for (Measured system : systems) {
      progress(system.name() + " " + system.version() + ": " + system.setup());
      versions.put(system.name(), system.version());
    }
    return versions;
  }

  /** A line on standard error. */
  void progress(String line) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(line);
    err.flush();
  }

  /** Keeps what is known so far in two files, which {@link #end} deletes. */
  void partial(
      String benchmark,
      String table,
      Map<String, Object> plan,
      Map<String, Object> summary,
      List<Map<String, Object>> samples) {
    try {
      new Figures(benchmark, machine, plan, summary, samples)
          .writeTo(partial(benchmark, "json"), now());
      Files.writeString(partial(benchmark, "txt"), table + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path partial(String benchmark, String extension) {
    return folder.resolve(benchmark + "-partial." + extension);
  }

  /** The table to standard output, all to a file. */
  void end(
      String benchmark,
      String table,
      Map<String, Object> plan,
      Map<String, Object> summary,
      List<Map<String, Object>> samples)
      throws IOException {
    print(table);
    Instant now = now();
    Path file = file(benchmark, now, "json");
    new Figures(benchmark, machine, plan, summary, samples).writeTo(file, now);
    Files.deleteIfExists(partial(benchmark, "json"));
    Files.deleteIfExists(partial(benchmark, "txt"));
    progress("all figures are in " + file);
  }

  /**
   * Checks an option.
   *
   * @throws ParameterException that names it, if it is out of its bounds
   */
  void within(String option, long value, long least, long most) {
    if (value < least || value > most) {
      throw new ParameterException(
          spec.commandLine(), option + " must be from " + least + " to " + most + ", not " + value);
    }
  }

  /** Checks the three options that say how long and how often is measured. */
  void checkTimes(int seconds, int warmUp, int runs) {
    within("--seconds", seconds, 1, Bounds.MAX_SECONDS);
    within("--warm-up", warmUp, 1, Bounds.MAX_SECONDS);
    within("--runs", runs, 1, Bounds.MAX_RUNS);
  }
}
