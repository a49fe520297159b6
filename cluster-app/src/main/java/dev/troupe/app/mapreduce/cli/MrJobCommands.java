package dev.troupe.app.mapreduce.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.mapreduce.JobClient;
import dev.troupe.app.mapreduce.JobJson;
import dev.troupe.app.mapreduce.JobRequest;
import dev.troupe.app.mapreduce.JobStart;
import dev.troupe.app.mapreduce.JobWatch;
import dev.troupe.app.mapreduce.JobsPanel;
import dev.troupe.app.mapreduce.LocalJob;
import dev.troupe.app.options.SourcesAndTarget;
import dev.troupe.app.process.ShutdownHooks;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.chain.JobKey;
import dev.troupe.mapreduce.cluster.JobSubmission;
import dev.troupe.mapreduce.commit.RunRange;
import dev.troupe.mapreduce.commit.TableCommit;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.jobs.Grep;
import dev.troupe.mapreduce.jobs.InvertedIndex;
import dev.troupe.mapreduce.jobs.PageRank;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.jobs.UrlCount;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.files.InputNotes;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.side.SideFiles;
import dev.troupe.mapreduce.task.table.Convert;
import dev.troupe.mapreduce.where.Comparison;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Commands that run a job. */
final class MrJobCommands {

  private MrJobCommands() {}

  /** Starts a job, shows how it goes on, and prints what came out. */
  abstract static class Start extends MrBase {

    private static final long CHAIN_STOP_LIMIT_MILLIS = 10_000;

    @Option(
        names = "-D",
        paramLabel = "NAME=VALUE",
        description = "A parameter of the job, such as job.reducers=8.")
    final Map<String, String> parameters = new LinkedHashMap<>();

    @Option(
        names = "--background",
        description = "Start the job and return. `mr status` shows it, and `mr kill` ends it.")
    private boolean background;

    @Option(
        names = "--mode",
        paramLabel = "MODE",
        description =
            "If the output exists: fail (the default), append, replace-folders or replace-all.")
    private String mode;

    @Option(
        names = "--where",
        paramLabel = "CONDITION",
        description =
            "The folders that the run writes, such as day=2026-12-01 or 'day>=2026-12-01'. A row outside them fails it, and replace-folders replaces all of them.")
    private final List<String> range = new ArrayList<>();

    @Option(
        names = "--key",
        paramLabel = "KEY",
        description =
            "Your name for this work, such as sales-2026-12-01. A retry with it joins the work that runs or is done.")
    private String key;

    @Option(
        names = "--file",
        paramLabel = "FILE[#NAME]",
        description =
            "A local file or folder that every task can read, under its own name or NAME.")
    final List<String> files = new ArrayList<>();

    @Option(
        names = "--local",
        description = "Run in this process, without a cluster. All paths are local ones.")
    boolean local;

    /** Called once; it may add to {@link #parameters} and {@link #files}. */
    abstract JobRequest request();

    /** Empty if the request is run as one job. */
    Optional<Chain> chainOf(JobRequest request, JobLoader loader) {
      return loader.chain(request.job());
    }

    /** Whether an option makes sense only for a run that has an output. */
    boolean needsOutput() {
      return background
          || mode != null
          || key != null
          || !range.isEmpty()
          || Stream.of(WriteMode.PARAMETER, JobKey.NAME).anyMatch(parameters::containsKey);
    }

    JobRequest checkedRequest() {
      JobRequest request = request();
      if (mode != null) {
        if (WriteMode.named(mode).isEmpty()) {
          throw new ParameterException(spec.commandLine(), "--mode: " + WriteMode.unknown(mode));
        }
        parameters.put(WriteMode.PARAMETER, mode);
      }
      for (int i = 0; i < range.size(); i++) {
        if (!Comparison.isOne(range.get(i))) {
          throw new ParameterException(spec.commandLine(), Comparison.usage(range.get(i)));
        }
        parameters.put(RunRange.PARAMETER + ".flag-" + (i + 1), range.get(i));
      }
      SourcesAndTarget.check(spec, request.paths());
      if (key != null && !key.equals(parameters.computeIfAbsent(JobKey.NAME, name -> key))) {
        throw new ParameterException(spec.commandLine(), "--key and -D job.key differ; give one");
      }
      return request;
    }

    @Override
    int execute() throws IOException, InterruptedException {
      if (!local) {
        return super.execute();
      } else if (background) {
        throw new ParameterException(
            spec.commandLine(), "--background needs a cluster, not --local");
      }
      JobRequest request = checkedRequest();
      out(); // holds on to the real standard output
      PrintStream stdout = System.out;
      if (json) {
        System.setOut(System.err); // for what the job's own code prints
      }
      try (JobLoader loader = JobLoader.of(request.jars())) {
        Optional<Chain> chain = chainOf(request, loader);
        JobStatus ended = LocalJob.run(request, chain, loader, sideFiles(), parameters);
        return told(noted(ended));
      } finally {
        System.setOut(stdout);
      }
    }

    /** Says what the planner has left out of the input. */
    private JobStatus noted(JobStatus job) {
      InputNotes.lines(job.counters()).forEach(err()::println);
      err().flush();
      return job;
    }

    private Map<String, Path> sideFiles() {
      Map<String, Path> byName = new LinkedHashMap<>();
      for (String file : files) {
        int mark = Files.exists(Path.of(file)) ? -1 : file.lastIndexOf('#');
        Path path = Path.of(mark < 0 ? file : file.substring(0, mark));
        if (!(Files.isRegularFile(path) || Files.isDirectory(path)) || !Files.isReadable(path)) {
          throw new InvalidJobException(
              "--file: " + path + " is no file or folder that can be read");
        }
        String name =
            mark < 0
                ? path.toAbsolutePath().normalize().toFile().getName()
                : file.substring(mark + 1);
        Path other = byName.put(SideFiles.checked(name), path);
        if (other != null && !other.equals(path)) {
          throw new InvalidJobException("two side files are called " + name + ": write FILE#NAME");
        }
      }
      return byName;
    }

    @Override
    int speak(JobClient client) throws IOException, InterruptedException {
      JobRequest request = resolved(checkedRequest(), client);
      try (JobLoader loader = JobLoader.of(request.jars())) {
        Optional<Chain> chain = chainOf(request, loader);
        if (!background) {
          parameters.putAll(new JobStart(client).unconfirmed(request, sideFiles(), parameters));
        }
        boolean drivesChain =
            chain.isPresent() && !background && !parameters.containsKey(JobKey.NAME);
        return drivesChain
            ? run(client, chain.get(), request, loader)
            : run(client, request, loader);
      }
    }

    /** Also resolves the parameters that Troupe knows to be paths in GFS. */
    private JobRequest resolved(JobRequest request, JobClient client) {
      parameters.replaceAll(
          (name, value) ->
              name.equals(Convert.LIKE) || !SideFiles.of(Map.of(name, value)).isEmpty()
                  ? client.resolve(value)
                  : value);
      return new JobRequest(
          request.job(), request.jars(), request.paths().stream().map(client::resolve).toList());
    }

    private int run(JobClient client, Chain chain, JobRequest request, JobLoader loader)
        throws IOException, InterruptedException {
      sayPage(client.page().map(JobsPanel::address));
      Thread command = Thread.currentThread();
      CountDownLatch cleanedUp = new CountDownLatch(1);
      Thread stop = new Thread(() -> stop(command, cleanedUp), "troupe-chain-stop");
      Runtime.getRuntime().addShutdownHook(stop);
      try {
        JobSubmission.Watch watch = step -> new JobWatch(client, err()).untilEnd(noted(step));
        JobStatus last =
            new JobStart(client).run(chain, request, loader, sideFiles(), parameters, watch);
        boolean hadNoStep = last.counters().containsKey(TableCommit.REPEATED);
        return confirmed(client, hadNoStep ? noted(last) : last);
      } catch (InterruptedException e) {
        if (ShutdownHooks.callOff(stop)) {
          throw e; // it is not Ctrl-C
        }
        err().println("\ntroupe: the chain was ended");
        err().flush();
        return ExitCode.FAILED;
      } finally {
        cleanedUp.countDown();
        ShutdownHooks.callOff(stop);
      }
    }

    /** Ctrl-C has come: the chain ends its job, and deletes its steps. */
    private static void stop(Thread command, CountDownLatch cleanedUp) {
      if (Stream.of(command.getStackTrace()).anyMatch(Start::isExit)) {
        return; // the chain's own code ends the JVM, and never comes back
      }
      command.interrupt();
      try {
        if (!cleanedUp.await(CHAIN_STOP_LIMIT_MILLIS, TimeUnit.MILLISECONDS)) {
          System.err.println(
              "\ntroupe: a job of the chain may go on; find it with `troupe mr list`, and end it with `troupe mr kill`");
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    private static boolean isExit(StackTraceElement call) {
      return call.getClassName().equals("java.lang.Runtime") && call.getMethodName().equals("exit");
    }

    private void sayPage(Optional<String> address) {
      if (!json && kept == null && address.isPresent()) {
        err().println("watch it at " + address.get());
        err().flush();
      }
    }

    private int run(JobClient client, JobRequest request, JobLoader loader)
        throws IOException, InterruptedException {
      try (JobGuard guard = new JobGuard(client::kill, System.err::println)) {
        JobStatus begun =
            new JobStart(client)
                .submit(request, loader, sideFiles(), parameters, guard::submitting);
        boolean joined = guard.joins(begun.job());
        guard.accepted();
        if (joined) {
          sayJoined(begun);
        }
        noted(begun);
        sayPage(client.page().map(node -> JobsPanel.address(node, begun.job())));
        JobWatch watch = new JobWatch(client, err());
        JobStatus last = background ? watch.untilFirstStep(begun) : untilEnd(client, watch, begun);
        if (InputNotes.lines(begun.counters()).isEmpty()) {
          noted(last); // a chain has them only now
        }
        return guard.isEnding() ? ExitCode.FAILED : confirmed(client, last);
      }
    }

    /** An interrupt kills the job, which may still get done. */
    private static JobStatus untilEnd(JobClient client, JobWatch watch, JobStatus begun)
        throws InterruptedException {
      try {
        return watch.untilEnd(begun);
      } catch (InterruptedException e) {
        return watch.untilEnd(client.kill(begun.job()));
      }
    }

    private void sayJoined(JobStatus job) {
      String how =
          job.phase().isLast() ? ", and is done; nothing was run" : "; this command joins it";
      err().println(job.job() + " has the key " + parameters.get(JobKey.NAME) + how);
    }

    private int confirmed(JobClient client, JobStatus job) throws IOException {
      int code = told(job);
      out().flush();
      new JobStart(client).confirm(job, parameters);
      return code;
    }

    int told(JobStatus job) throws IOException {
      if (json) {
        print(JobJson.of(job));
      }
      if (job.phase() == JobPhase.FAILED) {
        throw CommandFailure.failed("the job " + job.job() + " has failed: " + job.error());
      }
      if (!json) {
        MrStatusCommands.print(out(), job);
      }
      return ExitCode.OK;
    }
  }

  /** A job that needs nothing but paths. */
  abstract static class OfPaths extends Start {

    @Parameters(
        paramLabel = "PATH",
        arity = "1..*",
        description = "Inputs in GFS; the last one is the output folder.")
    List<String> paths;

    /** A job or a chain. */
    abstract Class<?> job();

    @Override
    JobRequest request() {
      return new JobRequest(job().getName(), List.of(), paths);
    }
  }

  @Command(name = "wordcount", description = "Counts how often each word is in the input.")
  static final class Words extends OfPaths {
    @Override
    Class<? extends Job> job() {
      return WordCount.class;
    }
  }

  @Command(name = "index", description = "Lists for each word the files that it is in.")
  static final class Index extends OfPaths {
    @Override
    Class<? extends Job> job() {
      return InvertedIndex.class;
    }
  }

  @Command(name = "sort", description = "Sorts all lines; the output's files follow each other.")
  static final class Sorted extends OfPaths {
    @Override
    Class<? extends Job> job() {
      return Sort.class;
    }
  }

  @Command(name = "urls", description = "Counts the requests for each URL in a web server's logs.")
  static final class Urls extends OfPaths {
    @Override
    Class<? extends Job> job() {
      return UrlCount.class;
    }
  }

  @Command(
      name = "pagerank",
      description = "Ranks the pages of a graph; a line has a page and those it links to.")
  static final class Ranks extends OfPaths {
    @Override
    Class<?> job() {
      return PageRank.class;
    }
  }

  @Command(name = "grep", description = "Finds the lines that match a regular expression.")
  static final class Find extends Start {

    @Parameters(index = "0", paramLabel = "REGEX", description = "As in java.util.regex.Pattern.")
    private String pattern;

    @Parameters(
        index = "1..*",
        paramLabel = "PATH",
        arity = "1..*",
        description = "Inputs in GFS; the last one is the output folder.")
    private List<String> paths;

    @Override
    JobRequest request() {
      parameters.put(Grep.PATTERN, pattern);
      return new JobRequest(Grep.class.getName(), List.of(), paths);
    }
  }

  @Command(
      name = "convert",
      description = "Writes a table of Parquet, Avro, CSV or JSON in another format.")
  static final class Converted extends OfPaths {
    @Option(
        names = "--to",
        paramLabel = "FORMAT",
        description = "parquet, delta, csv or json-lines (default: parquet).")
    private String format;

    @Option(
        names = "--type",
        paramLabel = "COLUMN=TYPE",
        description =
            "A column's type: string, int, long, float, double, decimal, decimal(P,S), boolean,"
                + " date, time, timestamp, instant or bytes.")
    private final List<String> types = new ArrayList<>();

    @Option(
        names = "--like",
        paramLabel = "TABLE",
        description = "Take the columns and types of this table of Parquet, Delta Lake or Avro.")
    private String like;

    @Override
    Class<?> job() {
      return Convert.class;
    }

    @Override
    JobRequest request() {
      if (format != null) {
        parameters.put(OutputKinds.KIND, format);
      }
      parameters.putIfAbsent(OutputKinds.KIND, "parquet");
      for (String type : types) {
        int mark = type.lastIndexOf('=');
        if (mark < 1) {
          throw new ParameterException(
              spec.commandLine(), "--type takes COLUMN=TYPE, as in zip=string, not '" + type + "'");
        }
        parameters.put(Convert.TYPE + type.substring(0, mark), type.substring(mark + 1));
      }
      if (like != null) {
        parameters.put(Convert.LIKE, like);
      }
      return super.request();
    }
  }
}
