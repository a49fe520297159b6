package dev.troupe.app.mapreduce.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.TextTable;
import dev.troupe.app.mapreduce.JobClient;
import dev.troupe.app.mapreduce.JobJson;
import dev.troupe.app.mapreduce.JobRequest;
import dev.troupe.app.mapreduce.JobStart;
import dev.troupe.app.mapreduce.source.JobSource;
import dev.troupe.app.mapreduce.watch.KeptClient;
import dev.troupe.app.mapreduce.watch.OwnOutput;
import dev.troupe.app.mapreduce.watch.Runner;
import dev.troupe.app.mapreduce.watch.Session;
import dev.troupe.app.preview.FirstRows;
import dev.troupe.app.preview.TrialRun;
import dev.troupe.gfs.GfsException;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.review.ReviewedPlan;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.LocalFiles;
import dev.troupe.mapreduce.task.TemporaryFolder;
import dev.troupe.mapreduce.task.logged.LogSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code mr run}. */
@Command(
    name = "run",
    description = "Runs a job of your own, from its source file or from a jar.",
    footer = {
      "",
      "Example: troupe mr run Revenue.java /orders /customers /revenue",
      "Without an output it prints the first rows, and keeps nothing. There is no output if only one path is named, if the pipeline needs all paths as its inputs, or with --head."
    })
final class MrRunCommand extends MrJobCommands.Start {
  private static final int USUAL_ROWS = 20;

  @Option(names = "--jar", paramLabel = "FILE", description = "The jar with the job's classes.")
  private Path jar;

  @Option(
      names = "--lib",
      paramLabel = "FILE",
      description = "A jar that the job's classes need, or a folder of such jars.")
  private List<Path> libraries = new ArrayList<>();

  @Option(
      names = "--job",
      paramLabel = "CLASS",
      description =
          "The class that implements Pipeline, Job or Chain (default: the source file's).")
  private String name;

  @Option(
      names = "--explain",
      description = "Print a pipeline's stages, and run nothing. It needs no cluster.")
  private boolean explain;

  @Option(
      names = "--head",
      paramLabel = "N",
      description = "Print the result's first N rows, and keep nothing. All paths are inputs.")
  private Integer head;

  @Option(
      names = "--watch",
      description =
          "Stay, and run the source file again at each save. A run replaces the output of the one before.")
  private boolean watch;

  @Parameters(
      paramLabel = "PATH",
      arity = "1..*",
      description =
          "Without --jar, first a local .java file. Then inputs in GFS, and last the output folder.")
  private List<String> paths;

  /** Null unless the command has no output. */
  private String unwritten;

  private TrialRun trial;
  private LogSource steps = LocalFiles.source();

  @Override
  int execute() throws IOException, InterruptedException {
    if (jar == null ? !paths.get(0).endsWith(".java") || paths.size() == 1 : name == null) {
      throw new ParameterException(
          spec.commandLine(),
          "Name a .java file, or --jar and --job, and then the inputs and the output folder.");
    } else if (head != null && (head < 1 || head > FirstRows.MAX)) {
      throw CommandFailure.usage("--head must be from 1 to " + FirstRows.MAX);
    } else if (watch) {
      return watch();
    } else if (jar != null) {
      return runCompiled();
    }
    try (TemporaryFolder folder = TemporaryFolder.named("troupe-source-")) {
      Path source = Path.of(paths.remove(0));
      JobSource compiled = JobSource.compile(source, libraryJars().toList(), folder.path());
      jar = compiled.jar();
      if (name == null) {
        name = compiled.requireClass(source);
      }
      return runCompiled();
    }
  }

  private int watch() throws IOException, InterruptedException {
    if (jar != null) {
      throw CommandFailure.usage("--watch needs a .java file, not --jar");
    } else if (needsOutput()) {
      throw CommandFailure.usage(
          "--watch cannot have --background, --key, --mode or --where: each save makes a new output");
    }
    Path source = Path.of(paths.remove(0));
    if (!Runner.isThisJvm()) {
      List<String> arguments = spec.root().commandLine().getParseResult().originalArgs();
      return new Session(
              source, libraryJars().toList(), Optional.ofNullable(name), arguments, err())
          .run();
    }
    Map<String, String> given = new LinkedHashMap<>(parameters);
    kept = new KeptClient(mr::connect);
    return new Runner(
            spec.commandLine(),
            (order, output) -> {
              parameters.clear();
              parameters.putAll(given);
              return reporting(() -> kept.during(() -> runSaved(order, output)));
            })
        .serve();
  }

  /** One run of a session. */
  private int runSaved(Runner.Order order, OwnOutput output)
      throws IOException, InterruptedException {
    jar = Path.of(order.jar());
    name = order.job();
    unwritten = null;
    trial = null;
    if (explain || head != null || paths.size() == 1) {
      return runCompiled();
    }
    String last = paths.get(paths.size() - 1);
    OwnOutput.Folder folder = local ? OwnOutput.onDisk(last) : OwnOutput.inGfs(kept.get(), last);
    boolean free = output.makeSpace(folder);
    int status = runCompiled();
    if (free && status == ExitCode.OK && unwritten == null) {
      output.claim(folder);
    }
    return status;
  }

  /** The last path is the output wherever it can be, so a command never changes its meaning. */
  private int runCompiled() throws IOException, InterruptedException {
    if (head == null && paths.size() > 1) {
      try {
        return explain ? printStages() : super.execute();
      } catch (InvalidJobException | GfsException | JobFilesException | JobRefusedException e) {
        if (!needsAllPathsAsInputs()) {
          throw e;
        }
      }
    }
    if (needsOutput()) {
      throw CommandFailure.usage(
          "--background, --key and --mode need an output folder, as the last path and without --head");
    }
    try (TemporaryFolder folder = TemporaryFolder.named("troupe-trial-")) {
      unwritten = folder.path().resolve("result").toString();
      return explain ? printStages() : super.execute();
    }
  }

  private boolean needsAllPathsAsInputs() throws IOException {
    return !isPipelineOf(paths.size() - 1) && isPipelineOf(paths.size());
  }

  private boolean isPipelineOf(int inputs) throws IOException {
    try (JobLoader loader = JobLoader.of(request().jars())) {
      return loader.chain(name).orElse(null) instanceof Pipeline pipeline
          && plan(pipeline, inputs, loader) != null;
    } catch (InvalidJobException e) {
      return false;
    }
  }

  private ReviewedPlan plan(Pipeline pipeline, int inputs, JobLoader loader) {
    var given = new dev.troupe.mapreduce.api.Parameters(parameters);
    return loader.<ReviewedPlan, RuntimeException, RuntimeException>call(
        name, () -> Inputs.plan(pipeline, inputs, given));
  }

  /** A run checks its output, so a trial names one that any user may write, and never makes it. */
  @Override
  int speak(JobClient client) throws IOException, InterruptedException {
    if (unwritten != null) {
      JobStart start = new JobStart(client);
      unwritten = start.newFolder(name) + "/result";
      steps = LogSource.of(start.files());
    }
    return super.speak(client);
  }

  @Override
  Optional<Chain> chainOf(JobRequest request, JobLoader loader) {
    if (unwritten == null) {
      return super.chainOf(request, loader);
    }
    trial = new TrialRun(loader, name, steps, head == null ? USUAL_ROWS : head);
    return Optional.of(trial);
  }

  @Override
  int told(JobStatus job) throws IOException {
    if (trial == null || job.phase() != JobPhase.DONE) {
      return super.told(job);
    } else if (watch && Thread.interrupted()) {
      return ExitCode.FAILED; // these are the rows of an earlier save
    } else if (json) {
      ObjectNode result = JobJson.of(job).putNull("output");
      trial.addTo(result);
      print(result);
    } else {
      trial.lines().forEach(line -> out().println(TextTable.encodable(line)));
      out().flush();
      if (!watch) {
        err().println("nothing is kept; name an output folder last to keep all rows");
        err().flush();
      }
    }
    return ExitCode.OK;
  }

  private int printStages() throws IOException {
    JobRequest request = checkedRequest();
    try (JobLoader loader = JobLoader.of(request.jars())) {
      if (!(loader.chain(name).orElse(null) instanceof Pipeline pipeline)) {
        throw new InvalidJobException("--explain needs a Pipeline, and " + name + " is none");
      }
      ReviewedPlan reviewed = plan(pipeline, request.inputs().size(), loader);
      List<String> lines = reviewed.plan().explain(request.inputs());
      if (json) {
        ObjectNode plan = JsonNodeFactory.instance.objectNode();
        lines.forEach(plan.putArray("plan")::add);
        print(plan);
      } else {
        lines.forEach(out()::println);
      }
    }
    return ExitCode.OK;
  }

  @Override
  JobRequest request() {
    return new JobRequest(
        name,
        Stream.concat(Stream.of(jar), libraryJars()).toList(),
        Stream.concat(paths.stream(), Stream.ofNullable(unwritten)).toList());
  }

  private Stream<Path> libraryJars() {
    return libraries.stream().flatMap(library -> jarsAt(library).stream());
  }

  private static List<Path> jarsAt(Path library) {
    if (!Files.isDirectory(library)) {
      return List.of(library);
    }
    try (Stream<Path> all = Files.list(library)) {
      List<Path> jars = all.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
      if (jars.isEmpty()) {
        throw new InvalidJobException("--lib: the folder " + library + " has no jar");
      }
      return jars;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
