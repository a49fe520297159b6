package dev.troupe.mapreduce.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.TableWrite;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The user's name for a piece of work, by which a retry finds it.
 *
 * @param digest a hash for each of the things that make it the same work. It is journaled, so every
 *     release must compute the same one
 */
public record JobKey(String name, String digest) implements KryoMessage {

  /** The user's parameter. */
  public static final String NAME = TableWrite.KEY;

  /** The parameter with the digest of the work as the user has named it. */
  public static final String DIGEST = "job.key.digest";

  /** The registry's answer to a job without inputs, which only asks for the work of its key. */
  public static final String UNUSED = "the job has no input";

  private static final int LONGEST = 200;
  private static final List<String> PARTS =
      List.of(
          "another class",
          "other inputs",
          "another output",
          "other parameters",
          "other code or side files");

  /** The job's key. The steps of a chain have none, whatever they inherit. */
  public static Optional<JobKey> of(JobSpec job) {
    Map<String, String> given = job.parameters();
    if (!given.containsKey(NAME) || TableWrite.isStep(job)) {
      return Optional.empty();
    }
    String digest =
        given.containsKey(DIGEST)
            ? given.get(DIGEST)
            : digest(
                job.mapper() + " " + job.reducer(),
                job.inputs(),
                job.outputFolder(),
                given,
                job.jar().stream().toList());
    return Optional.of(new JobKey(given.get(NAME), digest));
  }

  /** The job with its key's digest among its parameters, where the planner's do not change it. */
  public static JobSpec withDigest(JobSpec job) {
    Map<String, String> parameters = new TreeMap<>(job.parameters());
    of(job).ifPresent(key -> parameters.put(DIGEST, key.digest()));
    return job.withParameters(parameters);
  }

  /**
   * Hashes a piece of work.
   *
   * @param files stand for the contents of its jars and side files
   */
  public static String digest(
      String type,
      List<String> inputs,
      String output,
      Map<String, String> parameters,
      List<String> files) {
    Stream<String> pairs =
        new TreeMap<>(parameters)
            .entrySet().stream().flatMap(pair -> Stream.of(pair.getKey(), pair.getValue()));
    return Stream.of(
            Stream.of(type),
            inputs.stream().map(JobKey::plain),
            Stream.of(plain(output)),
            pairs,
            files.stream())
        .map(JobKey::hash)
        .collect(Collectors.joining(":"));
  }

  private static String plain(String path) {
    return path.replaceAll("(?<=.)/+$", "");
  }

  private static String hash(Stream<String> texts) {
    String joined = texts.map(text -> text.length() + ":" + text).collect(Collectors.joining());
    return Long.toHexString(
        UUID.nameUUIDFromBytes(joined.getBytes(UTF_8)).getLeastSignificantBits());
  }

  /** Why this can be no key; empty if it can. */
  public Optional<String> mistake() {
    return name.isBlank() || name.length() > LONGEST
        ? Optional.of("%s has 1 to %s characters, not '%s'".formatted(NAME, LONGEST, name))
        : Optional.empty();
  }

  /** Whether the two are different work for one output. A table would take the second as done. */
  public boolean clashesWith(JobKey other) {
    return !digest.equals(other.digest) && outputPart().equals(other.outputPart());
  }

  private Optional<String> outputPart() {
    return Stream.of(digest.split(":", -1)).skip(PARTS.indexOf("another output")).findFirst();
  }

  /** Why this work cannot join the job that has its key; empty if it is the same. */
  public Optional<String> conflict(String job, JobKey ofJob) {
    if (digest.equals(ofJob.digest)) {
      return Optional.empty();
    }
    String[] own = digest.split(":", -1);
    String[] other = ofJob.digest.split(":", -1);
    String differences =
        IntStream.range(0, PARTS.size())
            .filter(i -> i >= own.length || i >= other.length || !own[i].equals(other[i]))
            .mapToObj(PARTS::get)
            .collect(Collectors.joining(" and "));
    return Optional.of(
        "the key '%s' belongs to the job %s, which has %s; give different work a key of its own"
            .formatted(name, job, differences));
  }
}
