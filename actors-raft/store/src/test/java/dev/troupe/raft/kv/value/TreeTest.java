package dev.troupe.raft.kv.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TreeTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void splicesAsAListDoesAndLeavesEachEarlierTreeAlone(long seed) {
    Random random = new Random(seed);
    List<Element> model = new ArrayList<>();
    Map<Tree, List<Element>> earlier = new HashMap<>();
    Tree tree = Tree.EMPTY;
    for (int step = 0; step < 3_000; step++) {
      int reach = random.nextInt(50) == 0 ? 3_000 : 3;
      int from =
          random.nextInt(3) == 0
              ? model.size() * random.nextInt(2)
              : random.nextInt(model.size() + 1);
      int to = Math.min(model.size(), from + random.nextInt(reach));
      List<Element> added =
          Stream.generate(() -> Element.item(new byte[0])).limit(random.nextInt(reach)).toList();
      tree = tree.splice(from, to, added);
      model.subList(from, to).clear();
      model.addAll(from, added);
      assertThat(tree.size()).isEqualTo(model.size());
      if (step % 100 == 0) {
        earlier.put(tree, List.copyOf(model));
      }
    }
    earlier.forEach(
        (old, elements) -> {
          assertThat(old.view()).isEqualTo(elements);
          assertThat(IntStream.range(0, old.size()).mapToObj(old::get).toList())
              .isEqualTo(elements);
        });
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aSortedSetKeepsItsTwoOrdersAndItsBytesInStep(long seed) {
    Random random = new Random(seed);
    Map<String, Element> model = new TreeMap<>();
    SortedSetValue set = SortedSetValue.EMPTY;
    for (int step = 0; step < 5_000; step++) {
      String name = "m" + random.nextInt(2_000);
      if (random.nextInt(200) > 0) {
        model.put(name, Element.scored(name.getBytes(UTF_8), random.nextInt(-25, 25) / 2.0));
        set = set.with(model.get(name));
      } else {
        int from = random.nextInt(set.size() + 1);
        int to = Math.min(set.size(), from + random.nextInt(100));
        set.elements().subList(from, to).forEach(e -> model.remove(new String(e.name(), UTF_8)));
        set = set.without(from, to);
      }
    }
    List<Element> sorted = model.values().stream().sorted(SortedSetValue.BY_SCORE).toList();
    assertThat(set.elements()).isEqualTo(sorted);
    assertThat(set.fromHash(0)).isEqualTo(sorted.stream().sorted(Element.BY_NAME).toList());
    assertThat(sorted.stream().map(set::rank).toList())
        .isEqualTo(IntStream.range(0, sorted.size()).boxed().toList());
    assertThat(set.bytes()).isEqualTo(SortedSetValue.of(sorted).bytes());
  }
}
