package dev.troupe.app.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.raft.redis.SlotMap.Node;
import dev.troupe.shards.Shards;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("store")
class StoreSlotsTest {
  private final SortedMap<String, String> voters = new TreeMap<>();
  private final Map<String, Long> alive = new HashMap<>();
  private final SortedMap<String, StoreSlots> nodes = new TreeMap<>();
  private final Set<String> stopped = new HashSet<>();
  private long incarnations;

  StoreSlotsTest() {
    IntStream.rangeClosed(1, 3)
        .forEach(i -> voters.put("n" + i, "pekko://troupe@host:" + i + "00"));
  }

  private void startOld(String name) {
    alive.put(voters.get(name), ++incarnations);
  }

  private void start(String name, int port) {
    startOld(name);
    nodes.put(name, new StoreSlots(new Node(name, "host", port)));
  }

  private void kill(String name) {
    alive.remove(voters.get(name));
    nodes.remove(name);
  }

  private JsonNode status(String name) {
    ObjectNode status = Json.MAPPER.createObjectNode().put("host", "host");
    ObjectNode store = status.putObject("services").putObject("store").put("sharding", true);
    if (nodes.containsKey(name)) {
      status.putObject("ports").put("slots", nodes.get(name).self().port());
      nodes.get(name).tell(store);
    }
    if (stopped.contains(name)) {
      new StoreSlots(new Node(name, "host", 0)).tell(store);
      status.putArray("groups").addObject().put("group", "kv").put("role", "stopped");
    }
    return status;
  }

  private void check(String name) {
    StoreSlots node = nodes.get(name);
    node.update(voters, Map.copyOf(alive))
        .forEach(question -> node.heard(question, Optional.of(status(question.name()))));
  }

  /** Two rounds must be enough; returns the map that all have. */
  private List<String> settle() {
    IntStream.range(0, 2).forEach(round -> nodes.keySet().forEach(this::check));
    for (String name : nodes.keySet()) {
      assertThat(nodes.get(name).division().agreed()).isTrue();
      assertThat(nodes.get(name).update(voters, Map.copyOf(alive))).isEmpty();
      assertThat(map(name)).isEqualTo(map(nodes.firstKey()));
    }
    return map(nodes.firstKey());
  }

  private List<String> map(String name) {
    return nodes.get(name).division().ranges().stream()
        .map(range -> range.last() / Shards.SLOTS + " at " + range.node().port())
        .toList();
  }

  @Test
  void theOthersShareADeadNodesSlotsUntilItIsBack() {
    IntStream.rangeClosed(1, 3).forEach(i -> start("n" + i, i));
    assertThat(settle()).containsExactly("21 at 1", "42 at 2", "63 at 3");

    kill("n2");
    check("n1");
    assertThat(nodes.get("n1").division().agreed()).as("n3 has not noticed yet").isFalse();
    assertThat(settle()).containsExactly("21 at 1", "31 at 3", "42 at 1", "63 at 3");
    assertThat(nodes.get("n1").division().failed()).containsExactly(new Node("n2", "host", 2));

    start("n2", 22);
    assertThat(settle()).containsExactly("21 at 1", "42 at 22", "63 at 3");
    assertThat(nodes.get("n1").division().failed()).isEmpty();
  }

  @Test
  void aNodeWhoseMemberStopsAtItsStartHasNoSlots() {
    IntStream.rangeClosed(1, 3).forEach(i -> start("n" + i, i));
    settle();
    kill("n2");
    startOld("n2");
    stopped.add("n2");
    IntStream.range(0, 2).forEach(round -> nodes.keySet().forEach(this::check));
    assertThat(nodes.values()).allMatch(node -> node.division().agreed());
    assertThat(map("n1")).containsExactly("21 at 1", "31 at 3", "42 at 1", "63 at 3");
    assertThat(nodes.get("n1").division().failed()).extracting(Node::name).containsExactly("n2");
  }

  @Test
  void aNodeHasNoMapBeforeItHasJoinedAndAskedTheOthers() {
    start("n1", 1);
    start("n2", 2);
    StoreSlots n1 = nodes.get("n1");
    n1.update(voters, Map.of());
    assertThat(map("n1")).isEmpty();
    List<StoreSlots.Question> questions = n1.update(voters, Map.copyOf(alive));
    assertThat(map("n1")).isEmpty();
    n1.heard(questions.get(0), Optional.of(status("n2")));
    assertThat(map("n1")).isNotEmpty();
    assertThat(n1.division().failed()).containsExactly(new Node("n3", "host", 304));
  }

  @Test
  void aLostQuestionIsRepeated_andALateAnswerForAnEarlierLifeChangesNothing() {
    start("n1", 1);
    start("n2", 2);
    StoreSlots n1 = nodes.get("n1");
    StoreSlots.Question lost = n1.update(voters, Map.copyOf(alive)).get(0);
    JsonNode late = status("n2");
    assertThat(n1.update(voters, Map.copyOf(alive))).containsExactly(lost);
    start("n2", 22);
    List<String> agreed = settle();
    n1.heard(lost, Optional.of(late));
    assertThat(map("n1")).isEqualTo(agreed);
  }

  @Test
  void anyVotersHaveEqualPartsAndKeepThemWhenAnotherFails() {
    for (int count = 1; count <= NodeSettings.MAX_MEMBERS; count++) {
      List<String> names = IntStream.range(0, count).mapToObj(i -> "n" + i).toList();
      List<String> homes = StoreSlotRules.owners(names, Set.copyOf(names));
      for (String name : names) {
        assertThat(Collections.frequency(homes, name))
            .isBetween(Shards.COUNT / count, Shards.COUNT / count + 1);
        assertThat(StoreSlotRules.owners(names, Set.of(name)))
            .isEqualTo(Collections.nCopies(Shards.COUNT, name));
      }
      List<String> without = StoreSlotRules.owners(names, Set.copyOf(names.subList(1, count)));
      for (int shard = homes.lastIndexOf("n0") + 1; shard < Shards.COUNT; shard++) {
        assertThat(without.get(shard)).isEqualTo(homes.get(shard));
      }
    }
  }
}
