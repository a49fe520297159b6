package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.RecordAccess;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The values by which rows are ordered. It makes bytes that have the same order. */
public record SortKey(List<Part> parts) implements Serializable {
  /** All rows are equal. */
  public static final SortKey NONE = new SortKey(List.of());

  /** One value, and its direction. */
  public record Part(UserFunction value, boolean descending) implements Serializable {
    private BiConsumer<Object, ByteSink> writer() {
      Function<Object, Object> code = value.as();
      BiConsumer<Object, ByteSink> ofValue = writer(value.result());
      return (row, out) -> ofValue.accept(code.apply(row), out);
    }

    private BiConsumer<Object, ByteSink> writer(RowType type) {
      if (type.isOptional()) {
        BiConsumer<Object, ByteSink> element = writer(type.element());
        return (own, out) -> {
          Optional<?> optional = (Optional<?>) value.nonNull(own);
          out.put(optional.isPresent() ? 1 : 2);
          optional.ifPresent(present -> element.accept(present, out));
        };
      } else if (type.raw().isRecord()) {
        RecordAccess access = RecordAccess.of(type.raw());
        var components = type.components().stream().map(this::writer).toList();
        return (own, out) -> {
          for (int i = 0; i < components.size(); i++) {
            components.get(i).accept(access.get(value.nonNull(own), i), out);
          }
        };
      }
      Codec<Object> codec = type.keyCodec();
      return (own, out) -> {
        int from = out.length();
        codec.writePart(value.nonNull(own), out);
        // No part's bytes begin another's, so their complements have the opposite order.
        for (int i = from; descending && i < out.length(); i++) {
          out.array()[i] = (byte) ~out.array()[i];
        }
      };
    }
  }

  /** With one more value; throws the user's mistake if its type has no order. */
  public SortKey then(UserFunction value, boolean descending) {
    value.result().checked(value.site(), "the value to sort by");
    return new SortKey(
        Stream.concat(parts.stream(), Stream.of(new Part(value, descending))).toList());
  }

  /** For each part, what appends the bytes of its value. */
  List<BiConsumer<Object, ByteSink>> valueWriters() {
    return parts.stream().map(part -> part.writer(part.value.result())).toList();
  }

  /** Appends a row's bytes. */
  public BiConsumer<Object, ByteSink> writer() {
    return parts.stream().map(Part::writer).reduce(BiConsumer::andThen).orElse((row, out) -> {});
  }
}
