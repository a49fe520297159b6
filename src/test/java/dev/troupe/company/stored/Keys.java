package dev.troupe.company.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.Cli;
import dev.troupe.company.faults.Resp;
import java.util.Optional;

/** The store's keys: plain, binary, large, changed, deleted, and one with a deadline. */
final class Keys implements Subject {
  /** Enough for each of the store's groups to have some. */
  private static final int PLAIN_KEYS = 20;

  private static final long YEAR_2200_MILLIS = 7_258_118_400_000L;
  private static final String BINARY = "\0\r\n\u00ff";

  @Override
  public int firstFormat() {
    return 1;
  }

  @Override
  public boolean isInBackups(int format) {
    return true;
  }

  @Override
  public void write(Node node, String round) throws Exception {
    try (Resp store = connect(node)) {
      store.ask("SET", round + ":large", round.repeat(5_000));
      for (int i = 0; i < PLAIN_KEYS; i++) {
        store.ask("SET", round + ":" + i, round + " " + i);
      }
      store.ask("SET", round + ":" + BINARY, BINARY);
      store.ask("INCRBY", round + ":counter", "41");
      store.ask("INCR", round + ":counter");
      store.ask("APPEND", round + ":appended", "a");
      store.ask("APPEND", round + ":appended", "b");
      store.ask("SET", round + ":deadline", round, "PXAT", "" + YEAR_2200_MILLIS);
      store.ask("SET", round + ":deleted", round);
      store.ask("DEL", round + ":deleted");
    }
  }

  @Override
  public void check(Node node, String round) throws Exception {
    try (Resp store = connect(node)) {
      assertThat(store.ask("GET", round + ":large")).isEqualTo(round.repeat(5_000));
      for (int i = 0; i < PLAIN_KEYS; i++) {
        assertThat(store.ask("GET", round + ":" + i)).isEqualTo(round + " " + i);
      }
      assertThat(store.ask("GET", round + ":" + BINARY)).isEqualTo(BINARY);
      assertThat(store.ask("GET", round + ":counter")).isEqualTo("42");
      assertThat(store.ask("GET", round + ":appended")).isEqualTo("ab");
      assertThat(store.ask("GET", round + ":deadline")).isEqualTo(round);
      assertThat(store.ask("PEXPIRETIME", round + ":deadline")).isEqualTo(YEAR_2200_MILLIS);
      assertThat(store.ask("GET", round + ":deleted")).isNull();
    }
  }

  static Resp connect(Node node) throws Exception {
    Optional<String> secret = node.secret();
    Resp store = new Resp(node.port("redis"), Cli.LIMIT);
    if (secret.isPresent()) {
      store.ask("AUTH", EARLY, secret.get());
    }
    return store;
  }
}
