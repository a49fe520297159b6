package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.chain.ChainDriver;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.RegisteredChain;
import dev.troupe.mapreduce.owner.OwnedJobRules;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobAccepted;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobEnded;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobStarted;
import dev.troupe.mapreduce.protocol.MapReduceEvent.OfRegistry;
import dev.troupe.mapreduce.protocol.MapReduceMessage.FromDriver;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.net.users.Login;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides about the chains that commands and applications drive themselves. The registry lists such
 * a chain and can kill it, but its folder and its commit are the command's.
 */
public final class CommandRules {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** The error of a chain whose command has died, or is only suspended and will go on. */
  static final String LOST = "its command has been silent for " + TIMEOUT.toSeconds() + " s";

  /** Ends the error of a chain that has failed after it had leave to commit. */
  static final String IN_COMMIT = " (during its commit)";

  /** Each chain counts with at least this much, which bounds their number. */
  private static final long MIN_BYTES = 4 << 10;

  private static final long MAX_BYTES_OF_ALL = 4 << 20;
  private static final int MAX_NAME_CHARS = 4 << 10;
  private static final int MAX_ERROR_CHARS = 16 << 10;
  private static final long MAX_RESULT_BYTES = 1 << 20;

  private CommandRules() {}

  /** All that the registry keeps of such a chain. It has no parameters, and so holds no key. */
  public static JobSpec describe(String name, List<String> inputs, String output) {
    return new JobSpec(
        name,
        "",
        "",
        Optional.empty(),
        Optional.empty(),
        InputKind.TEXT,
        OutputKind.TEXT,
        inputs,
        output,
        0,
        0,
        Map.of(ChainJob.CLASS, ""),
        Optional.empty(),
        1,
        TIMEOUT,
        TIMEOUT,
        0,
        false);
  }

  /** The events that list a new or a lost chain; none if it has ended for good, or has no space. */
  static List<OfRegistry> open(
      RegistryState state, FromDriver from, Optional<Login> owner, long now) {
    String id = from.job();
    Optional<JobStatus> ended = state.ended(id);
    if (from.call().spec().isEmpty()
        || state.jobs().containsKey(id)
        || ended.filter(job -> !job.error().startsWith(LOST)).isPresent()
        || ChainJob.chainOf(ChainJob.stepId(id, 1)).isEmpty()
        || !JobPaths.isId(ChainJob.stepId(id, Integer.MAX_VALUE))) {
      return List.of();
    }
    JobSpec given = from.call().spec().get();
    JobSpec spec = describe(given.name(), given.inputs(), given.outputFolder());
    JobAccepted chain =
        AcceptedJobs.of(id, spec, List.of(), ended.map(JobStatus::acceptedMillis).orElse(now))
            .withFingerprint(JobFingerprint.of(spec));
    boolean commits = ended.filter(job -> job.error().endsWith(IN_COMMIT)).isPresent();
    return fits(state, chain, owner) ? List.of(chain, driver(id, commits)) : List.of();
  }

  private static boolean fits(RegistryState state, JobAccepted chain, Optional<Login> owner) {
    Map<String, Long> held =
        state
            .underWay()
            .filter(other -> state.isOfCommand(other.job()))
            .collect(Collectors.toMap(JobAccepted::job, CommandRules::bytes));
    long bytes = bytes(chain);
    return chain.spec().name().length() + chain.spec().outputFolder().length() <= MAX_NAME_CHARS
        && held.values().stream().mapToLong(Long::longValue).sum() + bytes <= MAX_BYTES_OF_ALL
        && owner
            .flatMap(
                user ->
                    OwnedJobRules.overShare(
                        user, chain.job(), bytes, held, MAX_BYTES_OF_ALL, "bytes"))
            .isEmpty();
  }

  private static long bytes(JobAccepted chain) {
    return Math.max(MIN_BYTES, AcceptedJobs.bytes(chain) + chain.spec().inputs().size());
  }

  static JobStarted driver(String chain, boolean commits) {
    return JobStarted.of(chain, new ChainDriver(ChainDriver.COMMAND, "", commits ? 1 : 0));
  }

  /** Whether a client may submit a job of this id. Other steps come only from their drivers. */
  public static boolean maySubmit(RegistryState state, String job) {
    return ChainJob.chainOf(job)
        .map(
            chain ->
                state.isOfCommand(chain)
                    && job.equals(ChainJob.stepId(chain, ChainJob.stepNumber(job))))
        .orElse(true);
  }

  /** A step outlives its command, and until it ends its chain can still be watched and killed. */
  static boolean isLost(RegistryState state, RegisteredChain chain, Duration silence) {
    return silence.compareTo(TIMEOUT) > 0
        && !state.jobs().containsKey(ChainJob.stepId(chain.id(), chain.lastStep()));
  }

  /** The events that keep a lost chain from going on. */
  public static List<OfRegistry> kill(RegistryState state, String job) {
    return state.ended(job).filter(status -> status.error().equals(LOST)).stream()
        .<OfRegistry>map(status -> new JobEnded(job, status.failed(JobStatus.KILLED)))
        .toList();
  }

  static boolean isResult(JobStatus status) {
    return status.phase().isLast() && ChainRules.bytes(status) <= MAX_RESULT_BYTES;
  }

  static String cut(String error) {
    return error.substring(0, Math.min(MAX_ERROR_CHARS, error.length()));
  }
}
