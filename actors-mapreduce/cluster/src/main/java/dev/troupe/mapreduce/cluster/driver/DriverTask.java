package dev.troupe.mapreduce.cluster.driver;

import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.ChainRun;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.side.SideFiles;
import dev.troupe.mapreduce.task.version.CodeVersion;
import dev.troupe.net.Failures;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a chain's own code, as the mapper of one empty line. So it has a task's JVM, log and limits.
 * Journals and the job's class loader have this class's name.
 */
public final class DriverTask implements Mapper<Long, String, String, String> {

  private static final String SOCKET = "job.chain.socket";
  private static final List<String> LIMITS =
      List.of("job.attempts", "job.silence-seconds", "job.heap-megabytes");

  /** The most that a job may ask for. Each step has its own limit. */
  private static final String LIMIT_SECONDS = "2592000";

  private static final int LONGEST_ERROR = 16 << 10;

  /** The chain as it is submitted. Its steps check the other parameters. */
  public static JobSpec describeChain(
      Class<?> chain,
      List<String> inputs,
      String output,
      Map<String, String> parameters,
      Optional<String> jar) {
    Map<String, String> all = new TreeMap<>(parameters);
    all.put(ChainJob.CLASS, chain.getName());
    return describe(chain.getSimpleName(), inputs, output, parameters, jar).withParameters(all);
  }

  /**
   * The task that drives a chain, and calls its node at this socket.
   *
   * @param shared has the jars, and if possible the socket; a sandbox shows it at another path
   */
  static JobSpec describe(JobSpec chain, Path shared, Path socket) {
    Path named = socket.startsWith(shared) ? shared.relativize(socket) : socket;
    Map<String, String> parameters = new TreeMap<>(chain.parameters());
    parameters.keySet().retainAll(List.of(CodeVersion.PARAMETER));
    parameters.put(SOCKET, named.toString());
    return SideFiles.in(
        shared,
        describe(chain.name(), List.of("/chain"), "/none", chain.parameters(), chain.jar())
            .withParameters(parameters));
  }

  private static JobSpec describe(
      String name,
      List<String> inputs,
      String output,
      Map<String, String> parameters,
      Optional<String> jar) {
    Map<String, String> limits = new TreeMap<>(parameters);
    limits.keySet().retainAll(LIMITS);
    limits.put("job.limit-seconds", LIMIT_SECONDS);
    return JobBuilder.describe(
        job -> job.name(name).mapper(DriverTask.class).mapOnly(), inputs, output, limits, jar);
  }

  @Override
  public void begin(Context<String, String> context) throws IOException {
    Path shared = SideFiles.folder(context.parameters()).orElseThrow();
    Path socket = shared.resolve(context.parameters().get(SOCKET, ""));
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      DriverLink link = new DriverLink(channel);
      DriverNode node = link.proxy(DriverNode.class, context::alive);
      node.ask(run(node, link.proxy(JobFiles.class, context::alive), shared))
          .toCompletableFuture()
          .join();
    }
  }

  @Override
  public void map(Long offset, String line, Context<String, String> context) {}

  private static DriverCall run(DriverNode node, JobFiles files, Path shared) throws IOException {
    DriverNode.Work work = node.work().toCompletableFuture().join();
    String name = work.order().spec().parameters().get(ChainJob.CLASS);
    try (JobLoader loader =
        work.jars().isEmpty()
            ? JobLoader.of(Thread.currentThread().getContextClassLoader())
            : JobLoader.of(work.jars().stream().map(shared::resolve).toList())) {
      Chain chain =
          loader.chain(name).orElseThrow(() -> new InvalidJobException(name + " is no chain"));
      return DriverCall.end(new Replay(work, node, files, loader).toEnd(chain));
    } catch (RuntimeException | InterruptedException | LinkageError | AssertionError e) {
      String why = explained(Failures.cause(e));
      return DriverCall.because(
          DriverCall.Kind.FAILED, why.substring(0, Math.min(LONGEST_ERROR, why.length())));
    }
  }

  /** A refusal speaks for itself. Anything else comes with the chain's part of its trace. */
  private static String explained(Throwable thrown) {
    if (thrown instanceof TaskFailure sample) {
      return (sample.getMessage() + "\n" + sample.fault().trace()).stripTrailing();
    } else if (thrown instanceof InvalidJobException
        || thrown instanceof JobRefusedException
        || thrown instanceof JobFilesException) {
      return thrown.getMessage();
    }
    return Stream.of(thrown.getStackTrace())
        .takeWhile(
            frame ->
                !(frame.getClassName().equals(ChainRun.class.getName())
                    && frame.getMethodName().equals("toEnd")))
        .map(frame -> "\n\tat " + frame)
        .collect(
            Collectors.joining(
                "",
                "the chain fails: " + thrown,
                thrown.getCause() == null ? "" : "\nCaused by: " + thrown.getCause()));
  }
}
