package dev.troupe.mapreduce.pipeline.plan;

import dev.troupe.mapreduce.pipeline.join.BroadcastJoin;
import dev.troupe.mapreduce.pipeline.operator.RowSteps;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.Where;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.task.filter.RowFilter;
import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * One job of a pipeline.
 *
 * @param number counted from 1
 * @param feeds the job's inputs
 * @param shuffle null in a stage that only maps
 * @param after takes the shuffle's rows; null without one
 */
public record Stage(int number, List<Feed> feeds, Shuffle shuffle, Flow after)
    implements Serializable {

  /** The place that a feed reads. */
  public sealed interface Origin extends Serializable permits Node.Source, Earlier {}

  /**
   * The output of an earlier stage.
   *
   * @param rows their type; null if that stage has run this one's map side, and written its pairs
   */
  public record Earlier(int stage, RowType rows) implements Origin {}

  /**
   * An input of the job, and its mapper.
   *
   * @param flow null if the input has the shuffle's pairs already
   */
  public record Feed(Origin origin, Flow flow) implements Serializable {

    /** The declared filters that see the rows as they were read. */
    public List<RowFilter.Term> declared() {
      if (!(origin instanceof Node.Source source)) {
        return List.of();
      }
      return flow.steps().stream()
          .takeWhile(step -> step instanceof Where || step instanceof RowSteps.Filtering)
          .filter(Where.class::isInstance)
          .flatMap(step -> ((Where) step).term(source.type().raw()).stream())
          .toList();
    }
  }

  /** The destination of the job's output. */
  public Destination end() {
    return shuffle == null ? feeds.get(0).flow.end() : after.end();
  }

  /** Its flows, on either side of the shuffle. */
  public List<Flow> flows() {
    return Stream.concat(feeds.stream().map(Feed::flow), Stream.of(after))
        .filter(Objects::nonNull)
        .toList();
  }

  /** Its joins with broadcast tables. */
  public List<BroadcastJoin> broadcasts() {
    return flows().stream().flatMap(Flow::broadcasts).toList();
  }

  /** The earlier stages whose output it reads. */
  public Stream<Integer> needs() {
    return Stream.concat(
        feeds.stream()
            .map(Feed::origin)
            .filter(Earlier.class::isInstance)
            .map(origin -> ((Earlier) origin).stage),
        broadcasts().stream().map(BroadcastJoin::stage));
  }

  /** Its name for people. */
  public String describe() {
    return shuffle == null ? "map" : shuffle.describe();
  }
}
