package dev.troupe.mapreduce.pipeline.run;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.pipeline.operator.ShuffleKey;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.side.SideFiles;
import dev.troupe.mapreduce.task.type.TypeArguments;
import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;

/** Gives the engine the types, the mapper and the reducer of a job that is a pipeline's stage. */
public final class StageClasses {
  /** A file between stages ends with a pair without a key, which has the number of its rows. */
  static final Type STORED_KEY = RowType.of(ShuffleKey.class).optional().reflected();

  private final JobSpec job;
  private final ClassLoader loader;

  private StageClasses(JobSpec job, ClassLoader loader) {
    this.job = job;
    this.loader = loader;
  }

  /** For the job of one input; empty if it is no stage. */
  public static Optional<StageClasses> of(JobSpec job, ClassLoader loader) {
    return job.mapper().equals(StageMapper.class.getName())
        ? Optional.of(new StageClasses(job, loader))
        : Optional.empty();
  }

  /** Whether the job is that of one input, which is one of the pipeline's own. */
  public static boolean readsSource(JobSpec job) {
    return job.parameters().containsKey(StageJob.FEED) && job.input() != InputKind.PAIRS;
  }

  /** The line of {@code write}, for a task that writes a result: folders are written at its end. */
  public static Optional<Site> siteOfOutput(JobSpec job) {
    if (!job.parameters().containsKey(StageJob.OUTPUT_ROW)) {
      return Optional.empty();
    }
    try {
      Parameters parameters = new Parameters(job.parameters());
      byte[] plan = Files.readAllBytes(SideFiles.find(parameters, StageJob.PLAN_FILE));
      ClassLoader loader = Thread.currentThread().getContextClassLoader();
      return Optional.of(
          Plan.of(plan, loader).stage(PipelineStage.lastOf(parameters)).end().site());
    } catch (IOException | RuntimeException mustNotHideTheFault) {
      return Optional.empty();
    }
  }

  /** The part of a sort buffer that the job's tasks may use: broadcast tables take the rest. */
  public int sortBytes(int usual) {
    return hasBroadcasts(job.parameters()) ? usual / 2 : usual;
  }

  static boolean hasBroadcasts(Map<String, String> parameters) {
    return SideFiles.of(parameters).keySet().stream()
        .anyMatch(name -> name.startsWith(StageJob.BROADCAST_FILE));
  }

  /** Says what the mapper takes and emits. */
  public void bindMapper(TypeArguments mapper) {
    if (job.input() == InputKind.PAIRS) {
      mapper.bind(0, STORED_KEY);
      mapper.bind(1, byte[].class);
    } else if (job.input() == InputKind.TABLE) {
      mapper.bind(1, load(StageJob.INPUT_ROW));
    }
    if (job.isMapOnly()) {
      bindOutput(mapper);
    } else {
      mapper.bind(2, ShuffleKey.class);
      mapper.bind(3, byte[].class);
    }
  }

  /** Says what the job writes. */
  public void bindOutput(TypeArguments writer) {
    if (!job.parameters().containsKey(StageJob.OUTPUT_ROW)) {
      writer.bind(2, STORED_KEY);
      writer.bind(3, byte[].class);
      return;
    }
    boolean asValue = writesRowAsValue(new Parameters(job.parameters()));
    writer.bind(asValue ? 2 : 3, Nothing.class);
    writer.bind(asValue ? 3 : 2, load(StageJob.OUTPUT_ROW));
  }

  /** A table then calls a single column "value". In text a value would have a tab before it. */
  static boolean writesRowAsValue(Parameters parameters) {
    return OutputKinds.table(parameters).isPresent();
  }

  /** A new mapper. */
  public Mapper<Object, Object, Object, Object> mapper() {
    return new StageMapper<>(loader);
  }

  /** A new reducer. */
  public Reducer<?, ?, Object, Object> reducer() {
    return new StageReducer<>(loader);
  }

  private Class<?> load(String parameter) {
    String name = job.parameters().get(parameter);
    try {
      return Class.forName(name, false, loader);
    } catch (ClassNotFoundException e) {
      throw new InvalidJobException("there is no class " + name + " for the pipeline's rows", e);
    }
  }
}
