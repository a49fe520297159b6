package dev.troupe.mapreduce.pipeline.plan;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.pipeline.join.JoinSpec;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.Step;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Site;
import java.util.List;

/** A table of a pipeline, with the way in which it is made. Nodes are told apart by identity. */
public sealed interface Node {

  /** The type of its rows. */
  RowType type();

  /** The tables that it is made of. */
  default List<Node> sources() {
    if (this instanceof Stepped stepped) {
      return List.of(stepped.from);
    } else if (this instanceof Broadcast join) {
      return List.of(join.left, join.right);
    } else if (this instanceof Union union) {
      return union.parts;
    }
    return this instanceof Shuffled shuffled ? shuffled.tables : List.of();
  }

  /** One of the pipeline's inputs. */
  record Source(int position, InputKind kind, RowType type, Site site)
      implements Node, Stage.Origin {}

  /** The result of a step. */
  record Stepped(Node from, Step step, RowType type) implements Node {}

  /** The rows of several tables. */
  record Union(List<Node> parts, RowType type) implements Node {}

  /** The result of a shuffle. */
  record Shuffled(List<Node> tables, Shuffle shuffle, RowType type) implements Node {}

  /** A join whose right table is broadcast. */
  record Broadcast(Node left, Node right, JoinSpec join) implements Node {
    @Override
    public RowType type() {
      return join.result().result();
    }
  }
}
