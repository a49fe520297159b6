package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskCount;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.commit.CommitNotes;
import dev.troupe.mapreduce.commit.EmptyInputs;
import dev.troupe.mapreduce.commit.Rewrite;
import dev.troupe.mapreduce.commit.TableCommit;
import dev.troupe.mapreduce.pipeline.operator.Step;
import dev.troupe.mapreduce.task.check.ParameterCheck;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.annotation.InternalApi;

/** Gives each job of a chain a folder, and at the end renames one of them to the output. */
@InternalApi
public final class ChainRun implements Steps {

  /** Where the jobs run: on a cluster, or in this thread. Its methods block. */
  public interface Backend {

    /** Tells how the job has ended. */
    JobStatus run(Job job, List<String> inputs, String output, Map<String, String> parameters)
        throws InterruptedException;

    /**
     * Comes before the first step, and looks at the output.
     *
     * @param writer describes the last step, if that is known
     * @return false if the chain has taken effect before
     */
    boolean begin(Optional<JobSpec> writer);

    /**
     * The parameters by which the steps keep to what an existing output has. It comes before {@link
     * #begin}.
     */
    default Map<String, String> kept(Optional<JobSpec> writer) {
      return Map.of();
    }

    /** The {@link CommitNotes}, after {@link #commit}. */
    default Map<String, Long> commitNotes() {
      return Map.of();
    }

    /** Gives {@link #commit} further parameters, which no step gets. */
    default void tellCommit(Map<String, String> parameters) {}

    /** Makes {@link #commit} replace files of the output. */
    default void rewrite(Rewrite rewrite) {
      throw new InvalidJobException(
          "only a command that waits for a cluster can change a table in place");
    }

    /** The file that stands for the columns of an output that exists. */
    Optional<String> newestOutput();

    /** Empty unless this is the folder of a table with a log. */
    Optional<TableShape> loggedTable(String path);

    /** Makes a step's folder the chain's output, or a part of it. */
    void commit(String folder) throws InterruptedException;

    /**
     * Makes the chain's output a new folder that has the folders of these steps.
     *
     * @param named the steps' folders, by the names that they get
     * @param last the one among them that the chain has returned
     */
    void commit(String last, Map<String, String> named) throws InterruptedException;

    void delete(String folder) throws InterruptedException;

    /** Makes a small file. */
    void write(String path, byte[] bytes) throws InterruptedException;

    /** The other bytes that a file has kept, because an earlier run of this chain has made it. */
    default Optional<byte[]> writtenEarlier(String path) {
      return Optional.empty();
    }

    /** The absolute path of the chain's output. */
    String output();

    /** The names in a folder; none if it is not there. */
    List<String> names(String folder);

    /** The paths of the files that a job would read for this input, in their order. */
    List<String> files(String input);

    /** The same, with one spelling for each file. */
    default List<String> absoluteFiles(String input) {
      return files(input);
    }

    /**
     * Throws an {@link InvalidJobException} if the input is missing or refused, or if its files
     * surely do not fit the record.
     */
    void checkInput(String input, Optional<Class<?>> row, Map<String, String> parameters);

    /** See {@code OptionalColumns}. */
    void checkOptionals(List<String> inputs, Class<?> row, Map<String, String> parameters);

    /** About how many bytes a job with one mapper would read; 0 if that cannot be found out. */
    long bytesToRead(JobSpec job);

    /** How the step with this output has ended, if an earlier run of this chain has begun it. */
    default Optional<JobStatus> begunEarlier(String output) {
      return Optional.empty();
    }

    /** Whether all workers know {@link PipelineStage#SMALL_UP_TO}; those of release 0.6 do not. */
    default boolean runsSmallStages() {
      return true;
    }

    /** Has the chain's classes. */
    JobLoader loader();
  }

  private static final class StepFailed extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final transient JobStatus status;

    StepFailed(JobStatus status) {
      super(status.job() + " has failed: " + status.error());
      this.status = status;
    }
  }

  private static final class Repeated extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final Backend backend;
  private final List<String> inputs;
  private final String folder;
  private Parameters parameters;
  private final Map<String, JobStatus> kept = new HashMap<>();
  private final Map<String, String> named = new TreeMap<>();
  private final Map<String, Map<String, Long>> countersOfJobs = new HashMap<>();
  private final EmptyInputs emptyInputs = new EmptyInputs();
  private boolean begun;
  private boolean forgone;
  private int count;
  private long begunMillis;

  /**
   * One run of a chain.
   *
   * @param folder gets the steps' folders; the caller deletes it, however the chain ends
   */
  public ChainRun(
      Backend backend, List<String> inputs, String folder, Map<String, String> parameters) {
    this.backend = backend;
    this.inputs = List.copyOf(inputs);
    this.folder = folder;
    this.parameters = new Parameters(parameters);
  }

  /**
   * Runs the chain.
   *
   * @param output where {@link Backend#commit} puts the result
   * @return the status of the step that has failed, or of the one that has become the output
   */
  public JobStatus toEnd(Chain chain, String output) throws InterruptedException {
    Step result;
    try {
      result = chain.run(this);
    } catch (StepFailed e) {
      return ofChain(e.status, output);
    } catch (Repeated e) {
      return repeated(chain.getClass().getSimpleName(), output);
    } catch (IllegalArgumentException e) {
      throw new InvalidJobException(e.getMessage(), e);
    }
    JobStatus last = statusOf(result);
    // Only now is it known what the steps read. A run on lists takes the parameters of its files.
    if (!parameters.asMap().containsKey("job.stage.on-lists")) {
      backend.loader().checkEffect(chain, parameters.asMap());
    }
    if (forgone) {
      return ofChain(last, output);
    } else if (named.containsValue(result.folder())) {
      backend.commit(result.folder(), named);
    } else {
      backend.tellCommit(
          emptyInputs.forCommit(parameters.asMap(), countersOfJobs.get(result.folder())));
      backend.commit(result.folder());
    }
    return CommitNotes.addedTo(ofChain(last, output), backend.commitNotes());
  }

  private static JobStatus repeated(String name, String output) {
    TaskCount none = new TaskCount(0, 0, 0, 1);
    SortedMap<String, Long> counters = new TreeMap<>(Map.of(TableCommit.REPEATED, 1L));
    long now = System.currentTimeMillis();
    return new JobStatus(
        name, name, output, JobPhase.DONE, none, none, 0, 0, counters, "", now, now);
  }

  /** Lets a chain that knows its last step have that checked against the output at once. */
  public void willWrite(JobSpec writer) {
    begin(Optional.of(writer));
  }

  private void begin(Optional<JobSpec> writer) {
    if (begun) {
      return;
    } else if (forgone) { // so there is no table to look at, and none that needs a log
      if (OutputKinds.isDelta(writer.map(JobSpec::parameters).orElse(parameters.asMap()))) {
        parameters =
            new Parameters(
                Parameters.joined(parameters.asMap(), Map.of(OutputKinds.KIND, "parquet")));
      }
      begun = true;
      return;
    }
    Map<String, String> more = backend.kept(writer);
    parameters = new Parameters(Parameters.joined(more, parameters.asMap()));
    if (!backend.begin(
        writer.map(job -> job.withParameters(Parameters.joined(more, job.parameters()))))) {
      throw new Repeated();
    }
    begun = true;
  }

  /** How a step has ended that the chain has not deleted. */
  public JobStatus statusOf(Step step) {
    if (step == null || !kept.containsKey(step.folder())) {
      throw new InvalidJobException("the chain names a step that it has not run, or has deleted");
    }
    return kept.get(step.folder());
  }

  private JobStatus ofChain(JobStatus step, String output) {
    return ofChain(step, step.name(), output, step.counters());
  }

  private JobStatus ofChain(
      JobStatus step, String name, String output, SortedMap<String, Long> counters) {
    return new JobStatus(
        step.job(),
        name,
        output,
        step.phase(),
        step.maps(),
        step.reduces(),
        step.workers(),
        step.failures(),
        counters,
        step.error(),
        begunMillis,
        step.endedMillis());
  }

  /** For Troupe's own chains, which look at the files around their output. */
  public Backend backend() {
    return backend;
  }

  @Override
  public List<String> inputs() {
    return inputs;
  }

  @Override
  public Parameters parameters() {
    return parameters;
  }

  @Override
  public Step run(Job job, List<String> from, Map<String, String> own) throws InterruptedException {
    begin(Optional.empty());
    Map<String, String> all = Parameters.joined(parameters.asMap(), own);
    ParameterCheck.checkSetByCode(all, parameters.asMap());
    return runWith(job, from, all);
  }

  /** Keeps a small file until the chain ends, and returns its path. */
  public String save(byte[] bytes) throws InterruptedException {
    return save("", bytes);
  }

  /** Likewise for one of several files before a step, which differ in their suffixes. */
  public String save(String suffix, byte[] bytes) throws InterruptedException {
    String path = folder + "/before-step-" + (count + 1) + suffix;
    backend.write(path, bytes);
    return path;
  }

  /** If the chain returns one of the steps kept so, each becomes a folder within the output. */
  public void keepAs(String name, Step step) {
    named.put(name, step.folder());
  }

  /** Comes before the first step, and lets the chain end without an output. */
  public void forgoOutput() {
    forgone = true;
  }

  /** The folders that this result would make the output, by name; a single one has "". */
  public Map<String, String> outputs(Step result) {
    statusOf(result);
    return named.containsValue(result.folder()) ? Map.copyOf(named) : Map.of("", result.folder());
  }

  /** Gives a step the name and the counters that the chain reports if it becomes the output. */
  public Step summarized(Step step, String name, SortedMap<String, Long> counters) {
    kept.put(step.folder(), ofChain(statusOf(step), name, step.folder(), counters));
    return new Step(step.folder(), counters);
  }

  /** Runs a job with just these parameters. */
  public Step runWith(Job job, List<String> from, Map<String, String> all)
      throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("the chain is stopped");
    }
    begin(Optional.empty());
    String output = folder + "/step-" + ++count;
    JobStatus ended = backend.run(job, List.copyOf(from), output, all);
    if (begunMillis == 0) {
      begunMillis = ended.acceptedMillis();
    }
    if (ended.phase() != JobPhase.DONE) {
      throw new StepFailed(ended);
    }
    kept.put(output, ended);
    countersOfJobs.put(output, ended.counters());
    emptyInputs.add(from, input -> input.startsWith(folder + "/"), ended.counters());
    return new Step(output, ended.counters());
  }

  /** See {@link Backend#begunEarlier}. */
  public Optional<JobStatus> nextStepOfEarlierRun() {
    return backend.begunEarlier(folder + "/step-" + (count + 1));
  }

  @Override
  public void delete(Step step) throws InterruptedException {
    statusOf(step);
    kept.remove(step.folder());
    countersOfJobs.remove(step.folder());
    backend.delete(step.folder());
  }
}
