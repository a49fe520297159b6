package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.Codec;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/** The values by which rows are ordered. It makes bytes that have the same order. */
@InternalApi
public record SortKey(List<Part> parts) implements Serializable {
  /** All rows are equal. */
  public static final SortKey NONE = new SortKey(List.of());

  /** One value, and its direction. */
  @InternalApi
  public record Part(UserFunction value, boolean descending) implements Serializable {
    private BiConsumer<Object, ByteSink> writer() {
      Function<Object, Object> code = value.as();
      boolean optional = value.result().isOptional();
      Codec<Object> codec = (optional ? value.result().element() : value.result()).keyCodec();
      return (row, out) -> {
        Object own = value.nonNull(code.apply(row));
        if (optional) {
          own = ((Optional<?>) own).orElse(null);
          out.put(own == null ? 2 : 1);
        }
        int from = out.length();
        if (own != null) {
          codec.writePart(own, out);
        }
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

  /** Appends a row's bytes. */
  BiConsumer<Object, ByteSink> writer() {
    return parts.stream().map(Part::writer).reduce(BiConsumer::andThen).orElse((row, out) -> {});
  }
}
