package dev.troupe.mapreduce.cluster;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceClient;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainDriver;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.storage.GfsJobFiles;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import dev.troupe.net.Daemons;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Submits jobs of the application's own classes, and reads what they have written. */
record ApplicationJobs(ActorSystem<?> system, Gfs gfs, MapReduceClient client, Executor preparing)
    implements JobSubmission.Registry {

  ApplicationJobs(ActorSystem<?> system, Gfs gfs, MapReduceClient client) {
    this(system, gfs, client, Daemons.pool("troupe-submit", 16));
  }

  CompletionStage<JobStatus> submit(
      Job job, List<String> inputs, String outputFolder, Map<String, String> parameters) {
    return joinOrSubmit(
        () ->
            KeyedWork.of(
                job.getClass().getName(), inputs, outputFolder, parameters, JobAttachments.NONE),
        all -> submission().prepare(job, inputs, outputFolder, all));
  }

  CompletionStage<JobStatus> submit(
      Class<? extends Chain> chain,
      List<String> inputs,
      String outputFolder,
      Map<String, String> parameters) {
    return joinOrSubmit(
        () -> KeyedWork.of(chain.getName(), inputs, outputFolder, parameters, JobAttachments.NONE),
        all -> {
          JobSubmission submission = submission();
          var unused =
              submission.loader().chain(chain.getName()); // refuses what no driver can make
          return submission.prepare(chain, inputs, outputFolder, all);
        });
  }

  private CompletionStage<JobStatus> joinOrSubmit(
      Supplier<KeyedWork> named, Function<Map<String, String>, JobSubmission.Prepared> prepare) {
    Supplier<CompletionStage<JobStatus>> begin =
        () -> {
          KeyedWork work = named.get();
          Optional<JobStatus> joined = work.join(this, Optional.empty());
          if (joined.isPresent()) {
            return CompletableFuture.completedFuture(joined.get());
          }
          JobSubmission.Prepared ready = prepare.apply(work.parameters());
          return client.submit(ready.id(), ready.spec());
        };
    return CompletableFuture.supplyAsync(begin, preparing).thenCompose(begun -> begun);
  }

  /** The cluster makes the chain anew from its class, so an object's state would be lost. */
  CompletionStage<JobStatus> runWithKey(
      Chain chain, List<String> inputs, String outputFolder, Map<String, String> parameters) {
    boolean hasState =
        Stream.<Class<?>>iterate(chain.getClass(), Objects::nonNull, Class::getSuperclass)
            .flatMap(type -> Stream.of(type.getDeclaredFields()))
            .anyMatch(field -> !Modifier.isStatic(field.getModifiers()));
    if (hasState) {
      return CompletableFuture.failedFuture(
          new InvalidJobException(
              "a chain with a key is made anew on a worker, without this object's fields: pass its class to submit, and its values as parameters"));
    }
    return submit(chain.getClass(), inputs, outputFolder, parameters)
        .thenCompose(begun -> client.whenEnded(begun.job()));
  }

  @Override
  public CompletionStage<JobStatus> submit(String job, JobSpec spec) {
    return client.submit(job, spec);
  }

  @Override
  public CompletionStage<JobStatus> kill(String job) {
    return client.kill(job);
  }

  @Override
  public CompletionStage<JobStatus> whenEnded(String job) {
    return client.whenEnded(job);
  }

  @Override
  public CompletionStage<JobStatus> forCommand(String chain, DriverCall call) {
    return client.forDriver(chain, ChainDriver.COMMAND, call);
  }

  JobSubmission submission() {
    return new JobSubmission(
        new GfsJobFiles(gfs, system),
        this,
        JobLoader.of(system.dynamicAccess().classLoader()),
        JobAttachments.NONE,
        Optional.empty());
  }

  CompletionStage<List<String>> outputLines(JobStatus ended) {
    if (ended.phase() != JobPhase.DONE) {
      String why = ended.phase().isLast() ? " has failed: " + ended.error() : " has not ended";
      return CompletableFuture.failedFuture(new IllegalStateException(ended.job() + why));
    }
    return Source.completionStage(gfs.list(ended.outputFolder()))
        .mapConcat(files -> withoutFolders(ended, files))
        .mapAsync(
            1,
            file ->
                gfs.read(file.path())
                    .runFold(ByteString.emptyByteString(), ByteString::concat, system)
                    .thenApply(bytes -> Pair.create(file.path(), bytes)))
        .map(
            file ->
                new String(
                    OutputPacking.content(file.first(), file.second().toArray()),
                    StandardCharsets.UTF_8))
        .mapConcat(text -> text.lines().toList())
        .runWith(Sink.seq(), system);
  }

  /** The lines of several outputs, or of folders by a column, would not tell where they belong. */
  private static List<FileStatus> withoutFolders(JobStatus ended, List<FileStatus> listed) {
    List<FileStatus> files =
        listed.stream()
            .filter(file -> !file.path().startsWith(ended.outputFolder() + "/.troupe-"))
            .toList();
    for (FileStatus file : files) {
      if (file.kind() == FileKind.FOLDER) {
        throw new IllegalStateException(
            "%s has written folders such as %s, and outputLines takes only one output of text; read each folder with Gfs.list and Gfs.readString"
                .formatted(ended.job(), file.path()));
      }
    }
    return files;
  }
}
