package dev.troupe.app.mapreduce.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.ExitCode;
import dev.troupe.app.mapreduce.JobRequest;
import dev.troupe.app.mapreduce.JobSource;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.review.ReviewedPlan;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.TemporaryFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code mr run}. */
@Command(
    name = "run",
    description = "Runs a job of your own, from its source file or from a jar.",
    footer = {"", "Example: troupe mr run Revenue.java /orders /customers /revenue"})
final class MrRunCommand extends MrJobCommands.Start {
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

  @Parameters(
      paramLabel = "PATH",
      arity = "1..*",
      description =
          "Without --jar, first a local .java file. Then inputs in GFS, and last the output folder.")
  private List<String> paths;

  @Override
  int execute() throws IOException, InterruptedException {
    if (jar == null ? !paths.get(0).endsWith(".java") || paths.size() == 1 : name == null) {
      throw new ParameterException(
          spec.commandLine(),
          "Name a .java file, or --jar and --job, and then the inputs and the output folder.");
    } else if (jar != null) {
      return explain ? printStages() : super.execute();
    }
    try (TemporaryFolder folder = TemporaryFolder.named("troupe-source-")) {
      Path source = Path.of(paths.remove(0));
      JobSource compiled = JobSource.compile(source, libraryJars().toList(), folder.path());
      jar = compiled.jar();
      if (name == null) {
        name =
            compiled
                .className()
                .orElseThrow(
                    () ->
                        new InvalidJobException(
                            source + " has no class of its own name; name one with --job"));
      }
      return explain ? printStages() : super.execute();
    }
  }

  private int printStages() throws IOException {
    JobRequest request = checkedRequest();
    try (JobLoader loader = JobLoader.of(request.jars())) {
      if (!(loader.chain(name).orElse(null) instanceof Pipeline pipeline)) {
        throw new InvalidJobException("--explain needs a Pipeline, and " + name + " is none");
      }
      var given = new dev.troupe.mapreduce.api.Parameters(parameters);
      ReviewedPlan reviewed =
          loader.<ReviewedPlan, RuntimeException, RuntimeException>call(
              name, () -> Inputs.plan(pipeline, request.inputs().size(), given));
      reviewed.warnings().forEach(text -> err().println("warning: " + text));
      err().flush();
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
    return new JobRequest(name, Stream.concat(Stream.of(jar), libraryJars()).toList(), paths);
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
