package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class TablePagesTest extends TxScene {
  private static List<String> keysOf(
      Function<String, Page<SortedMap<String, byte[]>>> scan, int limit) {
    List<String> keys = new ArrayList<>();
    Optional<String> from = Optional.of("0");
    while (from.isPresent()) {
      Page<SortedMap<String, byte[]>> page = scan.apply(from.get());
      assertThat(page.items()).hasSizeLessThanOrEqualTo(limit);
      keys.addAll(page.items().keySet());
      from = page.next();
    }
    return keys;
  }

  @Test
  void thePagesOfARangeAreItsRowsWithTheTransactionsOwnWrites() {
    begin("troupe.tx.max-bytes = 4000");
    Random random = new Random(1);
    SortedSet<String> rows = new TreeSet<>();
    for (int round = 0; round < 12; round++) {
      int limit = List.of(1, 2, 7, 1_000).get(round % 4);
      Map<String, Boolean> writes = new TreeMap<>();
      random.ints(5, 10, 50).forEach(key -> writes.put("" + key, random.nextInt(4) > 0));
      writes.forEach(
          (key, puts) -> {
            if (puts) {
              rows.add(key);
            } else {
              rows.remove(key);
            }
          });

      List<String> own =
          world.await(
              world.client(
                  TxWorld.CLIENT,
                  client ->
                      client.runBlocking(
                          tx -> {
                            writes.forEach(
                                (key, puts) -> {
                                  if (puts) {
                                    tx.put(world.a, key, new byte[400]);
                                  } else {
                                    tx.delete(world.a, key);
                                  }
                                });
                            return keysOf(from -> tx.scan(world.a, from, "9", limit), limit);
                          })));
      List<String> committed =
          keysOf(
              from ->
                  world.await(
                      world.client(
                          "n1", client -> client.read(at -> at.scan(world.a, from, "9", limit)))),
              limit);

      assertThat(own).containsExactlyElementsOf(rows).isEqualTo(committed);
    }
    assertFails(
        run(tx -> tx.scan(world.a, "0", "9")), TxException.Reason.TOO_LARGE, "scan them in pages");
  }
}
