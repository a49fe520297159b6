package dev.troupe.mapreduce.pipeline.join;

import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.filter.PlainComponents;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.RecordAccess;
import java.io.Serializable;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One table of a join, and its key. */
public record JoinSide(RowType rows, UserFunction key) implements Serializable {

  /** Appends a key's bytes, and tells whether it has no missing part. */
  interface KeyWriter {
    boolean write(Object value, ByteSink out);
  }

  /** The types whose bytes make a key, one after the other. An int has the bytes of a long. */
  List<RowType> keyParts() {
    return parts(key.result().checked(key.site(), "the key")).toList();
  }

  private Stream<RowType> parts(RowType type) {
    if (type.isOptional()) {
      return parts(type.element());
    } else if (type.raw().isRecord()) {
      return type.components().stream().flatMap(this::parts);
    }
    return type.raw() == Nothing.class
        ? Stream.empty()
        : Stream.of(type.raw() == Integer.class ? RowType.of(Long.class) : type);
  }

  /**
   * The position of the component that is the key, if that is an {@code int} or a {@code long}, and
   * the rows run no code of the user.
   */
  OptionalInt wholeKey() {
    Class<?> record = rows.raw();
    if (key.component() == null || !record.isRecord() || !PlainComponents.onlyHolds(record)) {
      return OptionalInt.empty();
    }
    RecordComponent[] all = record.getRecordComponents();
    return IntStream.range(0, all.length)
        .filter(i -> all[i].getName().equals(key.component()))
        .filter(i -> all[i].getType() == long.class || all[i].getType() == int.class)
        .findFirst();
  }

  /** Writes the key of a row. */
  KeyWriter keyWriter() {
    Function<Object, Object> code = key.as();
    KeyWriter ofKey = writer(key.result());
    return (row, out) -> {
      try {
        return ofKey.write(key.nonNull(code.apply(row)), out);
      } catch (RuntimeException e) {
        throw Site.blame(key.site(), e);
      }
    };
  }

  private KeyWriter writer(RowType type) {
    if (type.isOptional()) {
      KeyWriter element = writer(type.element());
      return (value, out) ->
          ((Optional<?>) value).isPresent() && element.write(((Optional<?>) value).get(), out);
    } else if (type.raw().isRecord()) {
      RecordAccess access = RecordAccess.of(type.raw());
      List<KeyWriter> components = type.components().stream().map(this::writer).toList();
      return (value, out) -> {
        for (int i = 0; i < components.size(); i++) {
          if (!components.get(i).write(key.nonNull(access.get(value, i)), out)) {
            return false;
          }
        }
        return true;
      };
    }
    Codec<Object> codec = type.keyCodec();
    return (value, out) -> {
      codec.writePart(value, out);
      return true;
    };
  }
}
