package dev.troupe.gfs.objects;

import dev.troupe.kryo.KryoMessage;
import java.util.List;
import java.util.Optional;

/**
 * HTTP's preconditions on the object that a change would replace or delete. Each list has ETags
 * without quotes, or {@code *} for any; an empty one asks nothing.
 */
public record Condition(List<String> ifMatch, List<String> ifNoneMatch) implements KryoMessage {
  /** Always holds. */
  public static final Condition NONE = new Condition(List.of(), List.of());

  /** Holds if the key has no object. */
  public static final Condition ABSENT = new Condition(List.of(), List.of("*"));

  /** Copies the lists. */
  public Condition {
    ifMatch = List.copyOf(ifMatch);
    ifNoneMatch = List.copyOf(ifNoneMatch);
  }

  /** Holds if the key's object has this ETag. Without an object it fails as {@code NO_SUCH_KEY}. */
  public static Condition matching(String etag) {
    return new Condition(List.of(etag), List.of());
  }

  void check(Optional<StoredObject> present) {
    if (present.isEmpty()) {
      if (!ifMatch.isEmpty()) {
        throw ObjectProblem.NO_SUCH_KEY.because("the key has no object");
      }
      return;
    }
    String etag = present.get().etag();
    if (names(ifNoneMatch, etag) || !(ifMatch.isEmpty() || names(ifMatch, etag))) {
      throw ObjectProblem.PRECONDITION_FAILED.because(
          "the key has an object with the ETag " + etag);
    }
  }

  private static boolean names(List<String> etags, String etag) {
    return etags.contains("*") || etags.contains(etag);
  }
}
