package dev.troupe.mapreduce.commit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.PathPattern;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.Done;

/**
 * Keeps a pipeline from joining two versions of a table. The planner of the first stage that reads
 * an input notes its version in the pipeline's folder, and those of later stages compare.
 */
public final class RereadInputs {

  /** With an input's position in a stage: another stage reads it too. */
  public static final String PREFIX = "job.stage.reread.";

  private static final int MAX_BYTES = 1_000;

  private RereadInputs() {}

  /** Comes after the stage's input is listed; fails with an {@link InvalidJobException}. */
  public static CompletionStage<List<Done>> check(JobFiles files, JobSpec stage) {
    String pipeline = stage.outputFolder().substring(0, stage.outputFolder().lastIndexOf('/'));
    List<String> inputs =
        IntStream.range(0, stage.inputs().size())
            .filter(position -> stage.parameters().containsKey(PREFIX + position))
            .mapToObj(stage.inputs()::get)
            .distinct()
            .toList();
    return Batches.map(
        inputs,
        input ->
            version(files, input)
                .thenCompose(
                    now ->
                        compare(
                            files, pipeline + "/read-" + TableWrite.digest(input), input, now)));
  }

  /** A folder's totals also show what uploads and tables with a log have added. */
  private static CompletionStage<String> version(JobFiles files, String input) {
    return PathPattern.isPattern(input)
        ? CommitWatch.of(files, List.of(input)).times().thenApply(Object::toString)
        : files.version(input).thenApply(Object::toString);
  }

  private static CompletionStage<Done> compare(
      JobFiles files, String note, String input, String now) {
    return files
        .exists(note)
        .thenCompose(
            noted ->
                noted
                    ? files
                        .head(note, MAX_BYTES)
                        .thenApply(first -> ifSame(input, new String(first, UTF_8), now))
                    : files.write(note, now.getBytes(UTF_8)));
  }

  private static Done ifSame(String input, String first, String now) {
    if (!first.equals(now)) {
      throw new InvalidJobException(
          input
              + " has changed between two stages that read it; run the pipeline again, or on a copy that `gfs snapshot` makes");
    }
    return Done.getInstance();
  }
}
