package dev.troupe.company.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.faults.Resp;
import java.util.List;

/**
 * A stream's consumer group. Of its four entries, one is acknowledged, one is pending, one was
 * claimed by another consumer, and one has not been delivered.
 */
final class ConsumerGroups implements Subject {
  private static final String GROUP = "packers";

  @Override
  public int firstFormat() {
    return 6;
  }

  @Override
  public boolean isInBackups(int format) {
    return true;
  }

  @Override
  public void write(Node node, String round) throws Exception {
    String key = key(round);
    try (Resp store = Keys.connect(node)) {
      for (int i = 1; i <= 4; i++) {
        store.ask("XADD", key, i + "-1", "round", round);
      }
      store.ask("XGROUP", "CREATE", key, GROUP, "0");
      store.ask("XGROUP", "CREATE", key, "destroyed", "0");
      store.ask("XGROUP", "DESTROY", key, "destroyed");
      store.ask("XGROUP", "CREATECONSUMER", key, GROUP, "idle");
      store.ask("XREADGROUP", "GROUP", GROUP, "ann", "COUNT", "3", "STREAMS", key, ">");
      store.ask("XACK", key, GROUP, "1-1");
      store.ask("XCLAIM", key, GROUP, "bob", "0", "3-1");
    }
  }

  @Override
  public void check(Node node, String round) throws Exception {
    String key = key(round);
    try (Resp store = Keys.connect(node)) {
      assertThat(rows(store.ask("XINFO", "GROUPS", key)))
          .map(group -> List.<Object>of(group.get(1), group.get(5), group.get(7)))
          .as("name, pending entries and last delivered id")
          .containsExactly(List.of(GROUP, 2L, "3-1"));
      assertThat(rows(store.ask("XINFO", "CONSUMERS", key, GROUP)))
          .map(consumer -> List.<Object>of(consumer.get(1), consumer.get(3)))
          .as("name and pending entries")
          .containsExactly(List.of("ann", 1L), List.of("bob", 1L), List.of("idle", 0L));
      assertThat(rows(store.ask("XPENDING", key, GROUP, "-", "+", "10")))
          .map(entry -> List.<Object>of(entry.get(0), entry.get(1), entry.get(3)))
          .as("id, owner and deliveries")
          .containsExactly(List.of("2-1", "ann", 1L), List.of("3-1", "bob", 2L));
    }
  }

  /** The group goes on with the entry that it had not delivered. */
  @Override
  public void checkAfterKill(Node node) throws Exception {
    String key = key(LATE);
    try (Resp store = Keys.connect(node)) {
      assertThat(store.ask("XREADGROUP", "GROUP", GROUP, "ann", "NOACK", "STREAMS", key, ">"))
          .isEqualTo(List.of(List.of(key, List.of(List.of("4-1", List.of("round", LATE))))));
      store.ask("XGROUP", "SETID", key, GROUP, "3-1"); // as check expects it
    }
  }

  private static String key(String round) {
    return round + ":orders";
  }

  private static List<List<?>> rows(Object reply) {
    return ((List<?>) reply).stream().<List<?>>map(row -> (List<?>) row).toList();
  }
}
