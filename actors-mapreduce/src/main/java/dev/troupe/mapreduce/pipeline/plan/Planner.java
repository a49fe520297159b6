package dev.troupe.mapreduce.pipeline.plan;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.pipeline.join.BroadcastJoin;
import dev.troupe.mapreduce.pipeline.operator.OrderedRows;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.Step;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Site;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/**
 * Makes a stage of each shuffle. The steps behind a shuffle run in its reduce tasks, and so does
 * the map side of the next shuffle, so an aggregate shrinks a join's rows before they are written.
 */
@InternalApi
public final class Planner {
  private final List<Stage> stages = new ArrayList<>();
  private final IdentityHashMap<Node, Integer> uses = new IdentityHashMap<>();
  private final IdentityHashMap<Node, Stage.Earlier> kept = new IdentityHashMap<>();
  private final IdentityHashMap<Node, Integer> broadcast = new IdentityHashMap<>();

  /**
   * Rows on their way, whose destination is not known yet.
   *
   * @param origin null if they come out of the shuffle, whose stage is not closed yet
   */
  private record Branch(
      Stage.Origin origin, List<Stage.Feed> feeds, Shuffle shuffle, List<Step> steps) {
    static Branch of(Stage.Origin origin) {
      return new Branch(origin, List.of(), null, List.of());
    }

    Branch then(Step step) {
      return new Branch(
          origin, feeds, shuffle, Stream.concat(steps.stream(), Stream.of(step)).toList());
    }
  }

  /** A table that the pipeline writes. */
  @InternalApi
  public record Goal(Node table, Destination.Result result) {}

  private Planner() {}

  /** Throws an {@link InvalidJobException} if the pipeline leaves out one of so many inputs. */
  public static Plan plan(String name, List<Goal> goals, int inputs) {
    Planner planner = new Planner();
    Set<Node> broadcastTables = Collections.newSetFromMap(new IdentityHashMap<>());
    goals.forEach(goal -> planner.count(goal.table, broadcastTables));
    goals.forEach(planner::write);
    Plan plan = new Plan(name, List.copyOf(planner.stages));
    Set<Integer> read =
        plan.sources().stream().map(Node.Source::position).collect(Collectors.toSet());
    for (int input = 0; input < inputs; input++) {
      if (!read.contains(input)) {
        throw new InvalidJobException(
            "%s is started with %s inputs, but its result does not use input %s, counted from 0; quote a pattern, so that it is one input"
                .formatted(name, inputs, input));
      }
    }
    return plan;
  }

  private void write(Goal goal) {
    List<Branch> branches = branches(goal.table);
    if (branches.size() == 1 && branches.get(0).origin == null) {
      close(branches.get(0), goal.result);
    } else {
      add(feeds(branches, goal.table.type(), goal.result), null, null);
    }
  }

  /** Counts the ways in which each shuffle's rows are used. */
  private void count(Node node, Set<Node> broadcastTables) {
    if (node instanceof Node.Stepped stepped) {
      count(stepped.from(), broadcastTables);
    } else if (node instanceof Node.Union union) {
      union.parts().forEach(part -> count(part, broadcastTables));
    } else if (node instanceof Node.Broadcast join) {
      count(join.left(), broadcastTables);
      if (broadcastTables.add(join.right())) {
        count(join.right(), broadcastTables);
      }
    } else if (node instanceof Node.Shuffled shuffled && uses.merge(node, 1, Integer::sum) == 1) {
      shuffled.tables().forEach(table -> count(table, broadcastTables));
    }
  }

  private List<Branch> branches(Node node) {
    if (node instanceof Node.Stepped stepped) {
      return then(branches(stepped.from()), stepped.step());
    } else if (node instanceof Node.Union union) {
      List<Branch> all = new ArrayList<>();
      union.parts().forEach(part -> all.addAll(branches(part)));
      return all;
    } else if (node instanceof Node.Broadcast join) {
      Step step = new BroadcastJoin(join.join(), gathered(join.right(), join.join().site()));
      return then(branches(join.left()), step);
    } else if (node instanceof Node.Shuffled shuffled) {
      return List.of(shuffled(shuffled));
    }
    return List.of(Branch.of((Node.Source) node));
  }

  private static List<Branch> then(List<Branch> branches, Step step) {
    return branches.stream().map(branch -> branch.then(step)).toList();
  }

  /** Rows that are used more than once are kept, unless their type is unknown. */
  private Branch shuffled(Node.Shuffled node) {
    if (kept.containsKey(node)) {
      return Branch.of(kept.get(node));
    }
    List<Stage.Feed> feeds = new ArrayList<>();
    for (int i = 0; i < node.tables().size(); i++) {
      Node table = node.tables().get(i);
      feeds.addAll(
          feeds(branches(table), table.type(), new Destination.ToShuffle(node.shuffle(), i)));
    }
    Branch open = new Branch(null, feeds, node.shuffle(), List.of());
    if (uses.get(node) == 1 || !node.type().hasCodec()) {
      return open;
    }
    kept.put(node, keep(open, node.type()));
    return Branch.of(kept.get(node));
  }

  /** The stage that writes this table to one file. */
  private int gathered(Node table, Site site) {
    if (!broadcast.containsKey(table)) {
      Shuffle gather = OrderedRows.gather(table.type(), site);
      List<Stage.Feed> feeds =
          feeds(
              then(branches(table), new BroadcastJoin.Guard(site)),
              table.type(),
              new Destination.ToShuffle(gather, 0));
      broadcast.put(table, keep(new Branch(null, feeds, gather, List.of()), table.type()).stage());
    }
    return broadcast.get(table);
  }

  private List<Stage.Feed> feeds(List<Branch> branches, RowType rows, Destination end) {
    // A sort's ranges come from a sample of its input, so that must exist first.
    boolean sendsEarly =
        end instanceof Destination.ToShuffle next
            && next.shuffle().partitioning() != Shuffle.Partitioning.RANGE;
    List<Stage.Feed> feeds = new ArrayList<>();
    for (Branch branch : branches) {
      if (branch.origin != null) {
        feeds.add(new Stage.Feed(branch.origin, new Flow(branch.steps, end)));
      } else if (sendsEarly) {
        feeds.add(new Stage.Feed(new Stage.Earlier(close(branch, end), null), null));
      } else {
        feeds.add(new Stage.Feed(keep(branch, rows), new Flow(List.of(), end)));
      }
    }
    return feeds;
  }

  private Stage.Earlier keep(Branch open, RowType rows) {
    return new Stage.Earlier(close(open, new Destination.ToRows(rows)), rows);
  }

  private int close(Branch open, Destination end) {
    return add(open.feeds, open.shuffle, new Flow(open.steps, end));
  }

  private int add(List<Stage.Feed> feeds, Shuffle shuffle, Flow after) {
    stages.add(new Stage(stages.size() + 1, List.copyOf(feeds), shuffle, after));
    return stages.size();
  }
}
