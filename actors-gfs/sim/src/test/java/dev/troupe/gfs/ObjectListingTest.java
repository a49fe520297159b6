package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.master.ListingFigures;
import dev.troupe.gfs.master.metadata.table.LazyIterators;
import dev.troupe.gfs.objects.ListQuery;
import dev.troupe.gfs.objects.ListRules;
import dev.troupe.gfs.objects.ObjectKey;
import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.gfs.objects.ObjectNames;
import dev.troupe.gfs.protocol.ObjectMessage;
import java.lang.reflect.Proxy;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order and the cost of listings. */
@Tag("slow")
class ObjectListingTest {
  private static final int[] LETTERS = {
    'a', 'a', '/', '/', '-', '!', '0', 0xD7FF, 0xE000, 0xFFFF, 0x10000, 0x1F600, 0x10FFFF
  };

  private static String text(Random random, int longest) {
    int[] letters =
        random
            .ints(random.nextInt(longest + 1), 0, random.nextBoolean() ? 7 : LETTERS.length)
            .map(i -> LETTERS[i])
            .toArray();
    return new String(letters, 0, letters.length);
  }

  @Test
  void anyPageIsThatOfASortedList() {
    for (int seed = 1; seed <= 60; seed++) {
      Random random = new Random(seed);
      NavigableMap<String, String> keys = new TreeMap<>(BucketModel.UTF8);
      for (int i = 0; i < 150; i++) {
        String key = text(random, 5) + text(random, 2);
        if (!key.isEmpty()
            && new ObjectKey("/b", key).problem().isEmpty()
            && keys.keySet().stream()
                .noneMatch(it -> it.startsWith(key + "/") || key.startsWith(it + "/"))) {
          keys.put(key, key);
        }
      }
      ObjectNames names = ListingFigures.bucket(keys.keySet().stream());
      for (String key : keys.keySet()) {
        String after = random.nextBoolean() ? key : text(random, 4);
        ListQuery query =
            new ListQuery(
                "/b", text(random, 2), text(random, 2), after, random.nextInt(1, 30), false);
        assertThat(shown(ListRules.list(names, 1, query)))
            .as("seed %s, %s", seed, query)
            .isEqualTo(BucketModel.list(keys, query));
      }
    }
  }

  private static List<Object> shown(ObjectMessage.ObjectsListed page) {
    return List.of(
        page.objects().stream()
            .map(it -> ObjectMetadata.unpack(it.metadata()).etag())
            .map(key -> key + "=" + key)
            .toList(),
        page.prefixes(),
        Objects.requireNonNullElse(page.next(), ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", "a/%s", "a.%s", "%s/x", "\ud83d\ude00%s"})
  void aPageReadsAsManyRowsHoweverManyKeysThereAre(String form) {
    assertThat(rowsRead(form, 1_500)).isEqualTo(rowsRead(form, 200)).isPositive();
  }

  private static long rowsRead(String form, int keys) {
    ObjectNames names =
        ListingFigures.bucket(
            Stream.concat(
                Stream.of("a/x", "\uff21"),
                IntStream.range(0, keys).mapToObj(i -> form.formatted(10_000 + i))));
    AtomicLong rows = new AtomicLong();
    ObjectNames counted =
        (ObjectNames)
            Proxy.newProxyInstance(
                ObjectNames.class.getClassLoader(),
                new Class<?>[] {ObjectNames.class},
                (proxy, method, args) -> {
                  rows.incrementAndGet();
                  Object result = method.invoke(names, args);
                  return result instanceof Iterator<?> all
                      ? LazyIterators.takeWhile(all, row -> rows.incrementAndGet() > 0)
                      : result;
                });
    for (String delimiter : List.of("", "/", ".")) {
      for (String after : List.of("", form.formatted(10_000 + keys - 100))) {
        ListRules.list(counted, 1, new ListQuery("/b", "", delimiter, after, 50, false));
      }
    }
    return rows.get();
  }
}
