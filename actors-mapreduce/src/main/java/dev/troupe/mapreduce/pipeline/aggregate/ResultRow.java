package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.pipeline.operator.GroupKey;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.RecordAccess;
import java.io.Serializable;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes a group's row of its key and its aggregates. */
public sealed interface ResultRow extends Serializable {

  /** The row's type. */
  RowType type();

  /** The row. */
  Object make(Object key, Object[] aggregates);

  /** The one aggregate is the row. */
  static ResultRow alone(Aggregator aggregator) {
    return new Alone(aggregator.result());
  }

  /** The user's function takes the key and the one aggregate. */
  static ResultRow function(UserFunction function) {
    return new ByFunction(function);
  }

  /** A record takes them all; throws the user's mistake if its components do not fit. */
  static ResultRow record(
      Class<?> record, GroupKey group, List<Aggregator> aggregators, Site site) {
    RowType key = group.type();
    RowType type = RowType.of(record);
    List<RowType> declared = type.components();
    boolean spread = key.raw().isRecord() && !(!declared.isEmpty() && declared.get(0).equals(key));
    List<RowType> given = new ArrayList<>();
    if (key.raw() != Nothing.class) {
      given.addAll(spread ? key.components() : List.of(key));
    }
    int ofKey = given.size();
    aggregators.forEach(aggregator -> given.add(aggregator.result()));
    if (declared.size() != given.size()
        || !IntStream.range(0, given.size()).allMatch(i -> fits(given.get(i), declared.get(i)))) {
      throw site.mistake(
          "%s has components of the types %s, but the key and the aggregates are %s"
              .formatted(type, declared, given));
    }
    List<String> ofGroup =
        spread
            ? names(key.raw())
            : Stream.ofNullable(group.function()).map(UserFunction::component).toList();
    for (int i = 0; i < ofGroup.size(); i++) {
      int place = ofGroup.get(i) == null ? -1 : names(record).indexOf(ofGroup.get(i));
      if (place >= 0 && place != i) {
        throw site.mistake(
            "%s is filled in order, so its components must begin as the key's do: %s"
                .formatted(type, ofGroup));
      }
    }
    return new AsRecord(type, ofKey, spread);
  }

  private static List<String> names(Class<?> record) {
    return Stream.of(record.getRecordComponents()).map(RecordComponent::getName).toList();
  }

  /** A lambda's generic result has lost its arguments, so only its class is compared. */
  private static boolean fits(RowType given, RowType declared) {
    return given.equals(declared) || (given.raw() == declared.raw() && given.arguments().isEmpty());
  }

  /** See {@link #alone}. */
  record Alone(RowType type) implements ResultRow {
    @Override
    public Object make(Object key, Object[] aggregates) {
      return aggregates[0];
    }
  }

  /** See {@link #function}. */
  record ByFunction(UserFunction code) implements ResultRow {
    @Override
    public RowType type() {
      return code.result();
    }

    @Override
    public Object make(Object key, Object[] aggregates) {
      BiFunction<Object, Object, Object> function = code.as();
      return code.nonNull(function.apply(key, aggregates[0]));
    }
  }

  /**
   * See {@link #record}.
   *
   * @param ofKey how many of its components the key fills
   * @param spread whether they are the components of the key's record
   */
  record AsRecord(RowType type, int ofKey, boolean spread) implements ResultRow {
    @Override
    public Object make(Object key, Object[] aggregates) {
      Object[] all = new Object[ofKey + aggregates.length];
      for (int i = 0; i < ofKey; i++) {
        all[i] = spread ? RecordAccess.of(key.getClass()).get(key, i) : key;
      }
      System.arraycopy(aggregates, 0, all, ofKey, aggregates.length);
      return RecordAccess.of(type.raw()).make(all);
    }
  }
}
