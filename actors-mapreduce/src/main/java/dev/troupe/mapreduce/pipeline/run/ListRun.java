package dev.troupe.mapreduce.pipeline.run;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.operator.RowBlocks;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.ShuffleKey;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.plan.Destination;
import dev.troupe.mapreduce.pipeline.plan.Flow;
import dev.troupe.mapreduce.pipeline.plan.Node;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import dev.troupe.mapreduce.task.TemporaryFolder;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.Codecs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.annotation.InternalApi;

/** Runs a plan in the calling thread, with one task for each side of a shuffle. */
@InternalApi
public final class ListRun implements Task {
  private static final Comparator<Pair> ORDER =
      Comparator.comparing((Pair pair) -> pair.key.group(), Arrays::compareUnsigned)
          .thenComparing(pair -> pair.key.order(), Arrays::compareUnsigned);

  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  private record Pair(ShuffleKey key, byte[] value) {}

  private final List<List<?>> inputs;
  private final Parameters parameters;
  private final Path scratch;
  private final List<List<Pair>> outputs = new ArrayList<>();
  private final List<Object> result = new ArrayList<>();
  private List<Pair> emitted;
  private Codec<Object> resultCodec;

  private ListRun(List<List<?>> inputs, Parameters parameters, Path scratch) {
    this.inputs = inputs;
    this.parameters = parameters;
    this.scratch = scratch;
  }

  /** The rows of the result. The plan is serialized first, as it would be for a cluster. */
  public static List<Object> run(
      Plan plan, List<List<?>> inputs, Parameters parameters, ClassLoader loader) {
    StageJob.writer(plan, parameters);
    try (TemporaryFolder scratch = TemporaryFolder.named("troupe-pipeline-")) {
      ListRun run = new ListRun(inputs, parameters, scratch.path());
      Plan.of(plan.toBytes(), loader).stages().forEach(run::run);
      return Collections.unmodifiableList(run.result);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void run(Stage stage) {
    if (stage.end() instanceof Destination.Result end) {
      resultCodec = Codecs.of(end.rows().reflected());
    }
    emitted = new ArrayList<>();
    stage.feeds().forEach(this::map);
    if (stage.shuffle() != null) {
      List<Pair> pairs = emitted;
      emitted = new ArrayList<>();
      reduce(stage, pairs);
    }
    outputs.add(emitted);
  }

  private void map(Stage.Feed feed) {
    if (feed.flow() == null) {
      emitted.addAll(outputs.get(((Stage.Earlier) feed.origin()).stage() - 1));
      return;
    }
    Flow.Running flow = feed.flow().open(this);
    if (feed.origin() instanceof Stage.Earlier earlier) {
      broadcast(earlier.stage(), RowBlocks.reader(earlier.rows(), flow.input()));
    } else {
      Node.Source source = (Node.Source) feed.origin();
      for (Object row : inputs.get(source.position())) {
        if (!source.type().raw().isInstance(row)) {
          throw source
              .site()
              .mistake(
                  "input %s must have rows of %s, but has %s"
                      .formatted(source.position(), source.type(), row));
        }
        flow.input().accept(row);
      }
    }
    flow.finish();
  }

  private void reduce(Stage stage, List<Pair> pairs) {
    pairs.sort(ORDER);
    Flow.Running flow = stage.after().open(this);
    Shuffle.Receiver receiver = stage.shuffle().receiver(flow.input(), this);
    int to = 0;
    while (to < pairs.size()) {
      int from = to;
      ShuffleKey key = pairs.get(from).key;
      while (to < pairs.size() && Arrays.equals(pairs.get(to).key.group(), key.group())) {
        to++;
      }
      receiver.group(key, pairs.subList(from, to).stream().map(Pair::value).iterator());
    }
    receiver.finish();
    flow.finish();
  }

  @Override
  public void emit(ShuffleKey key, byte[] value) {
    emitted.add(new Pair(key, value));
  }

  @Override
  public void write(Object row) {
    resultCodec.write(row, newSink()); // fails for a null, as a file's writer does
    result.add(row);
  }

  @Override
  public void broadcast(int stage, Consumer<byte[]> blocks) {
    outputs.get(stage - 1).forEach(pair -> blocks.accept(pair.value));
  }

  @Override
  public Path scratch() {
    return scratch;
  }

  @Override
  public Parameters parameters() {
    return parameters;
  }

  @Override
  public void alive() {}
}
