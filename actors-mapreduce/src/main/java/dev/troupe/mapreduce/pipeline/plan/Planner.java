package dev.troupe.mapreduce.pipeline.plan;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.pipeline.join.BroadcastJoin;
import dev.troupe.mapreduce.pipeline.operator.OrderedRows;
import dev.troupe.mapreduce.pipeline.operator.RowSteps;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.Step;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Site;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a stage of each shuffle. The steps behind a shuffle run in its reduce tasks, and so does
 * the map side of the next shuffle, so an aggregate shrinks a join's rows before they are written.
 * A step that draws by chance gives other rows each time that it runs, so its rows are stored
 * before two ways use them, or two reduce tasks.
 */
public final class Planner {
  private final Function<Object, Chance> chance;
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
  public record Goal(Node table, Destination.Result result) {}

  private Planner(Function<Object, Chance> chance) {
    this.chance = chance;
  }

  /**
   * Throws an {@link InvalidJobException} if the pipeline leaves out one of so many inputs.
   *
   * @param oneFile whether a result that needs no shuffle gets one, so that one task writes it
   * @param chance tells that of a step, a join or a shuffle
   */
  public static Plan plan(
      String name, List<Goal> goals, int inputs, boolean oneFile, Function<Object, Chance> chance) {
    Planner planner = new Planner(chance);
    Set<Node> broadcastTables = Collections.newSetFromMap(new IdentityHashMap<>());
    goals.forEach(goal -> planner.count(goal.table, broadcastTables));
    goals.forEach(goal -> planner.write(goal, oneFile));
    Plan plan = new Plan(name, List.copyOf(planner.stages), List.of());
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

  private void write(Goal goal, boolean oneFile) {
    List<Branch> branches = branches(goal.table);
    if (branches.size() == 1 && branches.get(0).origin == null) {
      close(branches.get(0), goal.result);
    } else if (oneFile) {
      Shuffle gather = OrderedRows.oneFile(goal.result.rows(), goal.result.site());
      List<Stage.Feed> feeds =
          feeds(branches, goal.table.type(), new Destination.ToShuffle(gather, 0));
      close(new Branch(null, feeds, gather, List.of()), goal.result);
    } else {
      add(feeds(branches, goal.table.type(), goal.result), null, null);
    }
  }

  /** Counts the ways in which the rows of each shuffle, and of each step that draws, are used. */
  private void count(Node node, Set<Node> broadcastTables) {
    if (mayBeKept(node) && uses.merge(node, 1, Integer::sum) > 1) {
      return;
    } else if (node instanceof Node.Stepped stepped) {
      count(stepped.from(), broadcastTables);
    } else if (node instanceof Node.Union union) {
      union.parts().forEach(part -> count(part, broadcastTables));
    } else if (node instanceof Node.Broadcast join) {
      count(join.left(), broadcastTables);
      if (broadcastTables.add(join.right())) {
        count(join.right(), broadcastTables);
      }
    } else if (node instanceof Node.Shuffled shuffled) {
      shuffled.tables().forEach(table -> count(table, broadcastTables));
    }
  }

  /** Rows whose type is unknown are made again for each use, unless that would give other ones. */
  private boolean mayBeKept(Node node) {
    if (node instanceof Node.Stepped stepped) {
      return chance.apply(stepped.step()) != Chance.NONE;
    } else if (node instanceof Node.Broadcast join) {
      return chance.apply(join.join()) != Chance.NONE;
    }
    return node instanceof Node.Shuffled shuffled
        && (node.type().hasCodec() || chance.apply(shuffled.shuffle()) != Chance.NONE);
  }

  private List<Branch> branches(Node node) {
    if (uses.getOrDefault(node, 1) == 1) {
      return made(node);
    } else if (!kept.containsKey(node)) {
      kept.put(node, keep(made(node), node.type()));
    }
    return List.of(Branch.of(kept.get(node)));
  }

  private List<Branch> made(Node node) {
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

  private Branch shuffled(Node.Shuffled node) {
    List<Stage.Feed> feeds = new ArrayList<>();
    for (int i = 0; i < node.tables().size(); i++) {
      Node table = node.tables().get(i);
      feeds.addAll(
          feeds(branches(table), table.type(), new Destination.ToShuffle(node.shuffle(), i)));
    }
    return new Branch(null, feeds, node.shuffle(), List.of());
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
      if (branch.origin != null && needsEqualAttempts(end) && isUnrepeatable(branch.steps)) {
        feeds.add(new Stage.Feed(keep(List.of(branch), rows), new Flow(List.of(), end)));
      } else if (branch.origin != null) {
        feeds.add(new Stage.Feed(branch.origin, new Flow(branch.steps, end)));
      } else if (sendsEarly) {
        feeds.add(new Stage.Feed(new Stage.Earlier(close(branch, end), null), null));
      } else {
        feeds.add(new Stage.Feed(keep(branch, rows), new Flow(List.of(), end)));
      }
    }
    return feeds;
  }

  /** Reduce tasks may read different attempts of a map task (§3.3). */
  private static boolean needsEqualAttempts(Destination end) {
    return end instanceof Destination.ToShuffle next
        && next.shuffle().partitioning() != Shuffle.Partitioning.SINGLE;
  }

  /** A filter moves no row to another reduce task, but several may come of one that it has kept. */
  private boolean isUnrepeatable(List<Step> steps) {
    boolean multiplies =
        steps.stream()
            .anyMatch(
                step -> step instanceof RowSteps.FlatMapping || step instanceof BroadcastJoin);
    return steps.stream()
        .filter(step -> multiplies || !(step instanceof RowSteps.Filtering))
        .anyMatch(step -> chance.apply(step) == Chance.UNREPEATABLE);
  }

  private Stage.Earlier keep(List<Branch> branches, RowType rows) {
    Branch first = branches.get(0);
    if (!rows.hasCodec()) {
      throw new InvalidJobException(
          "the rows of the %s come from chance or the clock, so they must be stored, but are some %s; put them into a record"
              .formatted(
                  first.steps.isEmpty()
                      ? first.shuffle.describe()
                      : first.steps.get(first.steps.size() - 1).describe(),
                  rows));
    }
    return branches.size() == 1 && first.origin == null
        ? keep(first, rows)
        : new Stage.Earlier(
            add(feeds(branches, rows, new Destination.ToRows(rows)), null, null), rows);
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
