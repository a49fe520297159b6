package dev.troupe.gfs;

import dev.troupe.gfs.objects.Condition;
import dev.troupe.gfs.objects.ListQuery;
import dev.troupe.gfs.objects.ObjectPage;
import dev.troupe.gfs.objects.ObjectProblem;
import dev.troupe.testkit.judge.Model;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Models a bucket as S3 describes it: a flat, sorted map from keys to ETags. Empty for no bucket.
 */
final class BucketModel implements Model<Optional<NavigableMap<String, String>>> {
  static final String DONE = "done";
  static final Comparator<String> UTF8 =
      Comparator.comparing(key -> key.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

  enum Bucket {
    CREATE,
    DELETE
  }

  /**
   * Also a copy or a join.
   *
   * @param sources their ETags, of which each put has its own
   * @param upload the prefix of the keys that go; empty for none
   */
  record Put(String key, Condition condition, String etag, List<String> sources, String upload) {}

  record Delete(String key, Condition condition) {}

  record Head(String key) {}

  @Override
  public Optional<NavigableMap<String, String>> initial() {
    return Optional.of(new TreeMap<>(UTF8));
  }

  @Override
  public boolean isQuery(Object input) {
    return input instanceof Head || input instanceof ListQuery;
  }

  @Override
  public Step<Optional<NavigableMap<String, String>>> apply(
      Optional<NavigableMap<String, String>> bucket, Object input) {
    if (input == Bucket.CREATE) {
      return bucket.isEmpty()
          ? new Step<>(initial(), DONE)
          : new Step<>(bucket, ObjectProblem.BUCKET_EXISTS);
    } else if (bucket.isEmpty()) {
      return new Step<>(bucket, ObjectProblem.NO_SUCH_BUCKET);
    } else if (input == Bucket.DELETE) {
      return bucket.get().isEmpty()
          ? new Step<>(Optional.empty(), DONE)
          : new Step<>(bucket, ObjectProblem.BUCKET_NOT_EMPTY);
    }
    NavigableMap<String, String> keys = new TreeMap<>(bucket.get());
    Object output = applyTo(keys, input);
    return new Step<>(Optional.of(keys), output);
  }

  private static Object applyTo(NavigableMap<String, String> keys, Object input) {
    if (input instanceof Head head) {
      return keys.containsKey(head.key) ? keys.get(head.key) : ObjectProblem.NO_SUCH_KEY;
    } else if (input instanceof Put put) {
      return unlessViolated(put.condition, keys.get(put.key), () -> put(keys, put));
    } else if (input instanceof Delete delete) {
      return unlessViolated(
          delete.condition,
          keys.get(delete.key),
          () -> {
            keys.remove(delete.key);
            return DONE;
          });
    }
    return list(keys, (ListQuery) input);
  }

  private static Object unlessViolated(Condition condition, String etag, Supplier<Object> change) {
    if (condition.equals(Condition.NONE)
        || condition.equals(etag == null ? Condition.ABSENT : Condition.matching(etag))) {
      return change.get();
    }
    return etag == null ? ObjectProblem.NO_SUCH_KEY : ObjectProblem.PRECONDITION_FAILED;
  }

  private static Object put(NavigableMap<String, String> keys, Put put) {
    if (keys.keySet().stream()
        .anyMatch(key -> key.startsWith(put.key + "/") || put.key.startsWith(key + "/"))) {
      return ObjectProblem.CONFLICT;
    } else if (!keys.values().containsAll(put.sources)) {
      return ObjectProblem.SOURCE_CHANGED;
    }
    keys.keySet().removeIf(key -> !put.upload.isEmpty() && key.startsWith(put.upload));
    keys.put(put.key, put.etag);
    return DONE;
  }

  /** A page in the form of {@link #shown}. */
  static List<Object> list(NavigableMap<String, String> keys, ListQuery query) {
    NavigableMap<String, String> entries = new TreeMap<>(UTF8);
    keys.forEach(
        (key, etag) -> {
          int cut =
              query.delimiter().isEmpty()
                  ? -1
                  : key.indexOf(query.delimiter(), query.prefix().length());
          String entry = cut < 0 ? key : key.substring(0, cut) + query.delimiter();
          if (key.startsWith(query.prefix()) && UTF8.compare(entry, query.after()) > 0) {
            entries.put(entry, cut < 0 ? key + "=" + etag : null);
          }
        });
    List<String> page = entries.keySet().stream().limit(query.most()).toList();
    return List.of(
        page.stream().map(entries::get).filter(Objects::nonNull).toList(),
        page.stream().filter(entry -> entries.get(entry) == null).toList(),
        entries.size() > page.size() ? page.get(page.size() - 1) : "");
  }

  static List<Object> shown(ObjectPage page) {
    return List.of(
        page.objects().stream().map(it -> it.key() + "=" + it.etag()).toList(),
        page.prefixes(),
        page.next().orElse(""));
  }
}
