package dev.troupe.mapreduce.cluster;

import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.JobKey;
import dev.troupe.mapreduce.cluster.driver.DriverTask;
import dev.troupe.mapreduce.key.DoneJob;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipFile;
import org.apache.pekko.annotation.InternalApi;

/**
 * A submission as its user has named it, before patterns are expanded and files get their paths.
 *
 * @param parameters the user's, with a digest of the work if they have a key
 */
@InternalApi
public record KeyedWork(List<String> inputs, Map<String, String> parameters) {

  /** Reads all attachments if there is a key. */
  public static KeyedWork of(
      String type,
      List<String> inputs,
      String output,
      Map<String, String> parameters,
      JobAttachments attachments) {
    if (!parameters.containsKey(JobKey.NAME)) {
      return new KeyedWork(inputs, parameters);
    }
    // A lambda has another name in each JVM, so the class around it stands for it.
    String lasting = type.replaceFirst("\\$\\$Lambda.*", "");
    Map<String, String> all = new TreeMap<>(parameters);
    all.put(JobKey.DIGEST, JobKey.digest(lasting, inputs, output, parameters, sums(attachments)));
    return new KeyedWork(inputs, all);
  }

  /**
   * Blocks, and returns the work that runs under this key, or whose result is still there. Asking
   * first spares a retry its upload, and the inputs that finished work does not need. The registry
   * decides again when the job comes.
   */
  public Optional<JobStatus> join(JobSubmission.Registry registry, Optional<String> owner) {
    if (!parameters.containsKey(JobKey.NAME)) {
      return Optional.empty();
    }
    Map<String, String> asked = new TreeMap<>(parameters);
    asked.put(DoneJob.INPUTS, String.join("\0", inputs));
    JobSpec question =
        DriverTask.describeChain(KeyedWork.class, List.of("/"), "/none", Map.of(), Optional.empty())
            .withInputs(List.of())
            .withParameters(asked);
    try {
      String id = JobPreparation.newId(owner, "key");
      return Optional.of(registry.submit(id, question).toCompletableFuture().join());
    } catch (CompletionException e) {
      if (e.getCause() instanceof JobRefusedException no && no.getMessage().equals(JobKey.UNUSED)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Stands for a job's class, code and side files. Reads all attachments. */
  public static String code(String type, JobAttachments attachments) {
    return JobKey.digest(type, List.of(), "", Map.of(), sums(attachments));
  }

  private static List<String> sums(JobAttachments attachments) {
    List<String> sums = new ArrayList<>();
    try {
      for (Path jar : attachments.jars()) {
        // By its entries, because a source file is packed anew, with new times, for each run.
        try (ZipFile zip = new ZipFile(jar.toFile())) {
          zip.stream().map(it -> it.getName() + " " + it.getCrc()).sorted().forEach(sums::add);
        }
      }
      for (var side : new TreeMap<>(attachments.sideFiles()).entrySet()) {
        try (Stream<Path> all = Files.walk(side.getValue(), FileVisitOption.FOLLOW_LINKS)) {
          for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
            sums.add(side.getKey() + "/" + side.getValue().relativize(file) + " " + sum(file));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return sums;
  }

  private static String sum(Path file) throws IOException {
    CRC32C sum = new CRC32C();
    try (InputStream in = new CheckedInputStream(Files.newInputStream(file), sum)) {
      return in.transferTo(OutputStream.nullOutputStream()) + " " + sum.getValue();
    }
  }
}
