package dev.troupe.company.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.faults.Resp;
import java.util.List;

/** The store's list, set, sorted set, hash and stream, and a key in another database. */
final class StoreCollections implements Subject {
  @Override
  public int firstFormat() {
    return 5;
  }

  @Override
  public boolean isInBackups(int format) {
    return true;
  }

  @Override
  public void write(Node node, String round) throws Exception {
    try (Resp store = Keys.connect(node)) {
      store.ask("RPUSH", round + ":list", "popped", "a", round);
      store.ask("LPOP", round + ":list");
      store.ask("SADD", round + ":set", round, "removed");
      store.ask("SREM", round + ":set", "removed");
      store.ask("ZADD", round + ":sorted", "2.5", round, "-1", "a");
      store.ask("HSET", round + ":hash", "round", round);
      store.ask("XADD", round + ":stream", "1-1", "round", "deleted");
      store.ask("XADD", round + ":stream", "2-1", "round", round);
      store.ask("XDEL", round + ":stream", "1-1");
      store.ask("SELECT", "3");
      store.ask("SET", round + ":list", "no list");
    }
  }

  @Override
  public void check(Node node, String round) throws Exception {
    try (Resp store = Keys.connect(node)) {
      assertThat(store.ask("LRANGE", round + ":list", "0", "-1")).isEqualTo(List.of("a", round));
      assertThat(store.ask("SMEMBERS", round + ":set")).isEqualTo(List.of(round));
      assertThat(store.ask("ZRANGE", round + ":sorted", "0", "-1", "WITHSCORES"))
          .isEqualTo(List.of("a", "-1", round, "2.5"));
      assertThat(store.ask("HGETALL", round + ":hash")).isEqualTo(List.of("round", round));
      assertThat(store.ask("XRANGE", round + ":stream", "-", "+"))
          .isEqualTo(List.of(List.of("2-1", List.of("round", round))));
      store.ask("SELECT", "3");
      assertThat(store.ask("GET", round + ":list")).isEqualTo("no list");
    }
  }
}
