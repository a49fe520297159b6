package dev.troupe.mapreduce.task.join;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.RecordColumns;
import dev.troupe.mapreduce.task.table.TableParameters;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.Codecs;
import dev.troupe.mapreduce.task.type.RecordAccess;
import dev.troupe.mapreduce.task.type.TypeArguments;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The records of a join, and the codecs of its shuffle. */
public final class JoinTypes {
  /** The parameter with the user's class. */
  public static final String CLASS = "job.join.class";

  /** The parameter with the components of the left table's key. */
  public static final String LEFT_KEY = "job.join.left";

  /** The same for the right table. */
  public static final String RIGHT_KEY = "job.join.right";

  /** Marks a row of the right table, whose record may be the left table's too. */
  record RightRow(Object row) {}

  /** A table's record, and the indexes of its key's components. */
  private record Side(Type type, Column record, int[] key) {
    static Side of(Type type, String key) {
      if (!RecordColumns.isRow(type)) {
        throw new InvalidJobException("a Join takes records, not " + type.getTypeName());
      }
      Column record = RecordColumns.of("row", type);
      List<String> names =
          Stream.of(record.declared().getRecordComponents()).map(RecordComponent::getName).toList();
      List<String> wanted = TableParameters.names(key);
      if (wanted.isEmpty() || !names.containsAll(wanted)) {
        throw new InvalidJobException(
            "the join's key '%s' is not among the components %s of %s"
                .formatted(key, names, type.getTypeName()));
      }
      return new Side(type, record, wanted.stream().mapToInt(names::indexOf).toArray());
    }

    /** An int and a long have the same bytes. */
    List<Class<?>> keyTypes() {
      return IntStream.of(key)
          .mapToObj(record::child)
          .<Class<?>>map(
              column -> {
                if (!column.children().isEmpty()) {
                  throw new InvalidJobException("a join's key cannot be a " + column.typeName());
                }
                return column.kind() == Column.Kind.INT ? Long.class : column.scalarClass();
              })
          .toList();
    }
  }

  private final Side left;
  private final Side right;
  private final boolean mapsRight;
  private final Type output;

  /** For the job of one input; throws an {@link InvalidJobException} if the keys do not fit. */
  public JoinTypes(JobSpec job, TypeArguments join) {
    left = Side.of(join.get(0), job.parameters().get(LEFT_KEY));
    right = Side.of(join.get(1), job.parameters().get(RIGHT_KEY));
    output = join.get(2);
    mapsRight = job.mapper().equals(JoinMapper.Right.class.getName());
    if (!left.keyTypes().equals(right.keyTypes())) {
      throw new InvalidJobException(
          "the join's keys have different types: %s and %s"
              .formatted(left.keyTypes(), right.keyTypes()));
    }
  }

  /** The name of the job's {@code Join}, if it has one. */
  public static Optional<String> classOf(JobSpec job) {
    return job.reducer().equals(JoinReducer.class.getName())
        ? Optional.ofNullable(job.parameters().get(CLASS))
        : Optional.empty();
  }

  public Type input() {
    return (mapsRight ? right : left).type();
  }

  public Type output() {
    return output;
  }

  public Codec<Object> keys() {
    return new Keys(mapsRight ? right : left);
  }

  public Codec<Object> values() {
    return new Tagged(mapsRight, Codecs.of(left.type()), Codecs.of(right.type()));
  }

  /**
   * Writes a row's key, or no bytes if a part of it is missing. It reads only which of both it was.
   */
  private static final class Keys implements Codec<Object> {
    private final RecordAccess access;
    private final int[] components;
    private final List<Codec<Object>> codecs;

    Keys(Side side) {
      access = RecordAccess.of(side.record().declared());
      components = side.key();
      codecs =
          IntStream.of(components)
              .mapToObj(i -> Codecs.ofTableKey(side.record().child(i).scalarClass()))
              .toList();
    }

    @Override
    public void write(Object row, ByteSink out) {
      for (int i = 0; i < components.length; i++) {
        Object component = access.get(row, components[i]);
        Object value =
            component instanceof Optional<?> optional ? optional.orElse(null) : component;
        if (value == null) {
          out.clear();
          return;
        }
        codecs.get(i).writePart(value, out);
      }
    }

    @Override
    public Object read(ByteSource in) {
      return in.remaining() > 0;
    }

    @Override
    public String name() {
      return "the key of a join";
    }
  }

  /** A row behind a byte that names its table. */
  private record Tagged(boolean writesRight, Codec<Object> left, Codec<Object> right)
      implements Codec<Object> {
    @Override
    public void write(Object row, ByteSink out) {
      out.put(writesRight ? 1 : 0);
      (writesRight ? right : left).write(row, out);
    }

    @Override
    public Object read(ByteSource in) {
      return in.next() == 1 ? new RightRow(right.read(in)) : left.read(in);
    }

    @Override
    public String name() {
      return "a row of a join";
    }
  }
}
