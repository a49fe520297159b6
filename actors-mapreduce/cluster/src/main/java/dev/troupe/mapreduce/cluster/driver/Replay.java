package dev.troupe.mapreduce.cluster.driver;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.chain.DriverCall.Kind;
import dev.troupe.mapreduce.chain.JobKey;
import dev.troupe.mapreduce.cluster.JobAttachments;
import dev.troupe.mapreduce.cluster.JobSubmission;
import dev.troupe.mapreduce.commit.ChainOutput;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.migration.HashedParameters;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Drive;
import dev.troupe.mapreduce.registry.JobFingerprint;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.ChainRun;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.files.InputNotes;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.version.CodeVersion;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Runs a chain from its beginning. The registry knows the steps that earlier drivers have begun,
 * and the chain's folder has all else that they have been told. So the chain takes the same way.
 */
final class Replay implements ChainRun.Backend {

  private final Drive order;
  private final int clusterVersion;
  private final DriverNode node;
  private final JobFiles files;
  private final JobLoader loader;
  private final JobSubmission submission;
  private final String folder;
  private final Map<String, String> parameters;
  private final ChainOutput table;
  private final ChainRun.Backend cluster;
  private final Map<String, byte[]> writtenEarlier = new HashMap<>();
  private final SortedMap<String, Long> notes = new TreeMap<>();
  private int step;
  private int listings;

  Replay(DriverNode.Work work, DriverNode node, JobFiles files, JobLoader loader) {
    this.order = work.order();
    this.clusterVersion = work.clusterVersion();
    this.node = node;
    this.files = files;
    this.loader = loader;
    this.folder = ChainJob.folder(order.job());
    this.parameters = new TreeMap<>(order.spec().parameters());
    List.of(ChainJob.CLASS, JobKey.DIGEST, CodeVersion.PARAMETER, HashedParameters.FORMAT.getKey())
        .forEach(parameters::remove);
    // No registry, since steps are begun here.
    this.submission = new JobSubmission(files, null, loader, JobAttachments.NONE, Optional.empty());
    this.table = new ChainOutput(files, folder, output(), order.spec().inputs(), parameters);
    this.cluster = submission.backend(folder, table);
  }

  /** The status has the notes of all steps, as nobody may have watched them. */
  JobStatus toEnd(Chain chain) throws InterruptedException {
    if (order.steps() == 0) {
      table.checkFree();
    }
    ChainRun run = new ChainRun(this, order.spec().inputs(), folder, parameters);
    JobStatus end = loader.call(chain.getClass().getName(), () -> run.toEnd(chain, output()));
    notes.putAll(end.counters());
    return end.withCounters(notes);
  }

  @Override
  public JobStatus run(Job job, List<String> inputs, String output, Map<String, String> given) {
    step = ChainJob.stepNumber(output);
    String id = ChainJob.stepId(order.job(), step);

    JobSpec spec = loader.describe(job, inputs, output, given, order.spec().jar());
    table.check(spec);
    // Without the sample's bounds: the input of a finished step may have changed, or be gone.
    long hash = JobFingerprint.of(spec);
    JobStatus status = ask(DriverCall.run(step, hash, Optional.empty()));
    if (!status.job().equals(id)) {
      status = ask(DriverCall.run(step, hash, Optional.of(submission.completed(spec))));
    }
    JobStatus ended = status.phase().isLast() ? status : await(node.whenEnded(id));
    ended.counters().forEach(this::keepIfNote);
    return ended;
  }

  @Override
  public boolean begin(Optional<JobSpec> writer) {
    return table.begin(writer);
  }

  @Override
  public Map<String, String> kept(Optional<JobSpec> writer) {
    if (WriteMode.of(parameters) == WriteMode.FAIL) {
      return Map.of();
    }
    // Steps that were begun without this file had none.
    byte[] first =
        once(
            folder + "/kept",
            () ->
                PlainText.json(order.steps() > 0 ? Map.of() : table.kept(writer))
                    .getBytes(StandardCharsets.UTF_8));
    Map<String, String> kept = new TreeMap<>();
    JsonValue.parse(new String(first, StandardCharsets.UTF_8))
        .asMap()
        .forEach((name, value) -> kept.put(name, value.asString()));
    return kept;
  }

  @Override
  public void tellCommit(Map<String, String> more) {
    table.tellCommit(more);
  }

  @Override
  public Map<String, Long> commitNotes() {
    return table.notes();
  }

  @Override
  public Optional<String> newestOutput() {
    return listed(() -> table.newestFile().stream().toList()).stream().findFirst();
  }

  @Override
  public Optional<TableShape> loggedTable(String path) {
    List<String> texts =
        listed(() -> cluster.loggedTable(path).map(TableShape::toTexts).orElse(List.of()));
    return texts.isEmpty() ? Optional.empty() : Optional.of(TableShape.parse(texts));
  }

  private void keepIfNote(String counter, long amount) {
    SortedMap<String, Long> alone = new TreeMap<>(Map.of(counter, amount));
    if (!InputNotes.lines(alone).isEmpty()) {
      notes.putIfAbsent(counter, amount);
    }
  }

  @Override
  public void commit(String result) {
    announceCommit(result);
    table.commit(result);
  }

  @Override
  public void commit(String last, Map<String, String> named) {
    announceCommit(last);
    table.commit(named);
  }

  private void announceCommit(String result) {
    if (step < order.steps()) {
      throw new InvalidJobException(ChainJob.notRepeatable("ends before step " + (step + 1)));
    } else if (!order.commits() && !await(files.exists(result))) {
      throw new InvalidJobException(ChainJob.notRepeatable("returns a step that it had deleted"));
    }
    ask(DriverCall.of(Kind.COMMIT, ChainJob.stepNumber(result)));
  }

  @Override
  public void delete(String output) {
    ask(DriverCall.of(Kind.DELETE, ChainJob.stepNumber(output)));
  }

  @Override
  public void write(String path, byte[] bytes) {
    byte[] first = once(path, () -> bytes);
    if (!Arrays.equals(first, bytes)) {
      writtenEarlier.put(path, first);
    }
  }

  @Override
  public Optional<byte[]> writtenEarlier(String path) {
    return Optional.ofNullable(writtenEarlier.get(path));
  }

  @Override
  public String output() {
    return order.spec().outputFolder();
  }

  @Override
  public List<String> names(String path) {
    return listed(() -> cluster.names(path));
  }

  @Override
  public List<String> files(String input) {
    return listed(() -> cluster.files(input));
  }

  @Override
  public void checkInput(String input, Optional<Class<?>> row, Map<String, String> given) {
    // Once a step has begun, an earlier driver has passed this check.
    if (step >= order.steps()) {
      cluster.checkInput(input, row, given);
    }
  }

  @Override
  public void checkOptionals(List<String> inputs, Class<?> row, Map<String, String> given) {
    if (step >= order.steps()) {
      cluster.checkOptionals(inputs, row, given);
    }
  }

  @Override
  public long bytesToRead(JobSpec job) {
    return cluster.bytesToRead(job);
  }

  @Override
  public Optional<JobStatus> begunEarlier(String output) {
    int number = ChainJob.stepNumber(output);
    return number > order.steps()
        ? Optional.empty()
        : Optional.of(await(node.whenEnded(ChainJob.stepId(order.job(), number))));
  }

  @Override
  public boolean runsSmallStages() {
    return clusterVersion >= 7;
  }

  @Override
  public JobLoader loader() {
    return loader;
  }

  private List<String> listed(Supplier<List<String>> listing) {
    byte[] first =
        once(
            folder + "/listing-" + ++listings,
            () -> String.join("\0", listing.get()).getBytes(StandardCharsets.UTF_8));
    String text = new String(first, StandardCharsets.UTF_8);
    return text.isEmpty() ? List.of() : List.of(text.split("\0", -1));
  }

  /** Returns what the first driver has put at this path. A stale one cannot replace that. */
  private byte[] once(String path, Supplier<byte[]> content) {
    if (!await(files.exists(path))) {
      byte[] bytes = content.get();
      String draft = path + ".driver-" + order.attempt();
      await(files.write(draft, bytes));
      try {
        await(files.move(draft, path, false));
        return bytes;
      } catch (CompletionException e) {
        if (!JobFilesException.isLasting(e) || !await(files.exists(path))) {
          throw e;
        }
      }
    }
    return await(files.head(path, Integer.MAX_VALUE));
  }

  private JobStatus ask(DriverCall call) {
    return await(node.ask(call));
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
