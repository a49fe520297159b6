package dev.troupe.mapreduce.pipeline.plan;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.migration.HashedParameters;
import dev.troupe.mapreduce.pipeline.join.BucketJoin;
import dev.troupe.mapreduce.pipeline.join.FilteredJoin;
import dev.troupe.mapreduce.pipeline.join.JoinKind;
import dev.troupe.mapreduce.pipeline.join.KeyGathering;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The stage of an inner join as two jobs: the first reads the right table, and the second the left
 * one through a filter of the right keys. A plan has no such halves, because only the run knows the
 * tables' sizes. Both have the stage's number.
 */
public record JoinHalves(Stage whole, List<Stage.Feed> left, List<Stage.Feed> right) {

  /** The parameter that makes a job one of the halves. */
  private static final String HALF = "job.stage.half";

  private static final String FIRST = "first";
  private static final String SECOND = "second";
  private static final int RIGHT = 1;

  /** Empty unless the stage is an inner join, and maps left rows itself. */
  public static Optional<JoinHalves> of(Plan plan, Stage stage) {
    if (!(stage.shuffle() instanceof BucketJoin join) || join.join().kind() != JoinKind.INNER) {
      return Optional.empty();
    }
    List<Stage.Feed> left = new ArrayList<>();
    List<Stage.Feed> right = new ArrayList<>();
    stage.feeds().forEach(feed -> (tableOf(feed, plan) == RIGHT ? right : left).add(feed));
    return Optional.of(new JoinHalves(stage, left, right))
        .filter(halves -> left.stream().anyMatch(feed -> feed.flow() != null));
  }

  private static int tableOf(Stage.Feed feed, Plan plan) {
    Destination end =
        feed.flow() != null
            ? feed.flow().end()
            : plan.stage(((Stage.Earlier) feed.origin()).stage()).end();
    return ((Destination.ToShuffle) end).table();
  }

  /** The stage, or the half of one, that a job with these parameters runs. */
  public static Stage ofJob(Plan plan, Parameters parameters) {
    Stage stage = plan.stage(parameters);
    return switch (parameters.get(HALF, "")) {
      case FIRST -> of(plan, stage).orElseThrow().first();
      case SECOND -> of(plan, stage).orElseThrow().second();
      default -> stage;
    };
  }

  /** Whether a job with these parameters runs a first half. */
  public static boolean isFirst(Parameters parameters) {
    return parameters.get(HALF, "").equals(FIRST);
  }

  /** The parameters that a half needs. */
  public static Map<String, String> parametersOf(Stage stage) {
    if (stage.shuffle() instanceof KeyGathering) {
      return Map.ofEntries(Map.entry(HALF, FIRST), HashedParameters.OPERATORS);
    }
    return stage.shuffle() instanceof FilteredJoin
        ? Map.ofEntries(Map.entry(HALF, SECOND), HashedParameters.OPERATORS)
        : Map.of();
  }

  /** The number under which the first half's output is known; no stage has it. */
  public int gathered() {
    return -whole.number();
  }

  /** No row comes out of its shuffle, which writes the join's pairs itself. */
  public Stage first() {
    Shuffle gathering = new KeyGathering(join().join());
    Flow after = new Flow(List.of(), new Destination.ToShuffle(join(), RIGHT));
    return new Stage(whole.number(), into(gathering, right), gathering, after);
  }

  /** It writes what the whole stage would. */
  public Stage second() {
    Shuffle filtered = new FilteredJoin(join(), gathered());
    List<Stage.Feed> feeds = new ArrayList<>(into(filtered, left));
    feeds.add(new Stage.Feed(new Stage.Earlier(gathered(), null), null));
    return new Stage(whole.number(), feeds, filtered, whole.after());
  }

  private BucketJoin join() {
    return (BucketJoin) whole.shuffle();
  }

  private static List<Stage.Feed> into(Shuffle shuffle, List<Stage.Feed> feeds) {
    return feeds.stream().map(feed -> feed.flow() == null ? feed : into(shuffle, feed)).toList();
  }

  private static Stage.Feed into(Shuffle shuffle, Stage.Feed feed) {
    int table = ((Destination.ToShuffle) feed.flow().end()).table();
    return new Stage.Feed(
        feed.origin(), new Flow(feed.flow().steps(), new Destination.ToShuffle(shuffle, table)));
  }
}
