package dev.troupe.mapreduce.streaming;

import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.migration.HashedParameters;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.util.stream.Stream;

/** The job of {@code mr streaming}. Its parameters say which programs it runs. */
public final class StreamingJob implements Job {

  /** The parameter with the mapper's command. */
  public static final String MAPPER = "stream.mapper";

  /** The parameter with the combiner's command. */
  public static final String COMBINER = "stream.combiner";

  /** The parameter with the reducer's command, {@code NONE} or {@code aggregate}. */
  public static final String REDUCER = "stream.reducer";

  /** The parameter with the name of one of Hadoop's partitioners. */
  public static final String PARTITIONER = "mapreduce.job.partitioner.class";

  /** The parameter with the number of reduce tasks. */
  public static final String REDUCES = "mapreduce.job.reduces";

  /** A parameter of this prefix and a name sets an environment variable. */
  public static final String VARIABLE = "stream.env.";

  /** Whether tasks of this job may start programs, whatever classes it names. */
  public static boolean runsPrograms(JobSpec job) {
    return Stream.of(MAPPER, COMBINER, REDUCER).anyMatch(job.parameters()::containsKey);
  }

  @Override
  public void define(JobBuilder job) {
    StreamSettings settings = new StreamSettings(job.parameters());
    check(settings);
    if (OutputKinds.table(job.parameters()).orElse(OutputKind.JSON_LINES) != OutputKind.JSON_LINES
        || settings.find(TableParameters.FOLDERS).isPresent()) {
      throw new IllegalArgumentException(
          "a streaming job gives rows with -D output.kind=json-lines; `mr convert` makes other formats and folders of them");
    }
    job.name(settings.get(StreamSettings.NAME, "streaming"))
        .parameter(HashedParameters.FORMAT.getKey(), HashedParameters.FORMAT.getValue())
        .parameter(
            "job.silence-seconds", String.valueOf(HadoopProperties.silenceSeconds(settings)));

    String reducer = settings.get(REDUCER, "IdentityReducer");
    // As in Hadoop there is one reduce task by default: scripts rely on seeing all keys.
    long reducers = settings.number("job.reducers", settings.number(REDUCES, 1));
    if (reducer.equals("NONE") || reducers == 0) {
      job.mapper(ProgramMapper.ToOutput.class).mapOnly();
      return;
    }
    job.mapper(ProgramMapper.ToReducers.class)
        .partitioner(HadoopPartitioner.class)
        .parameter("job.reducers", String.valueOf(reducers));
    if (reducer.equalsIgnoreCase("aggregate")) {
      job.combiner(Aggregate.Partial.class).reducer(Aggregate.Total.class);
    } else if (StreamSettings.namesClass(reducer, "IdentityReducer")) {
      job.reducer(IdentityReducer.class);
    } else {
      checkCommand(reducer);
      job.reducer(ProgramReducer.class);
    }
  }

  /** Reads every setting that a task will read, so that a wrong one is refused at once. */
  private static void check(StreamSettings settings) {
    checkCommand(settings.required(MAPPER));
    settings.find(COMBINER).ifPresent(StreamingJob::checkCommand);
    settings.check();
    new KeyOrder(settings).encode(new byte[0]);
    HadoopPartitioner.fields(settings);
    if (settings.flag("job.skip-bad-records", false)) {
      throw new IllegalArgumentException(
          "a streaming job has no job.skip-bad-records: nobody knows which line ends a program");
    }
  }

  private static void checkCommand(String command) {
    if (CommandWords.of(command).isEmpty()) {
      throw new IllegalArgumentException("a mapper, combiner or reducer has an empty command");
    }
    if (command.startsWith("org.apache.")) {
      throw new IllegalArgumentException(
          command + " is a class of Hadoop: name a program, such as cat");
    }
  }
}
