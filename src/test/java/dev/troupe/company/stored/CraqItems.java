package dev.troupe.company.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.MemcachedClient;
import java.io.IOException;
import java.util.Optional;

/** CRAQ's items: plain, with flags, counted and deleted. */
final class CraqItems implements Subject {
  /** Enough for several chains to have some. */
  private static final int PLAIN_ITEMS = 20;

  @Override
  public int firstFormat() {
    return 3;
  }

  @Override
  public boolean isInBackups(int format) {
    return true;
  }

  @Override
  public void write(Node node, String round) throws IOException {
    try (MemcachedClient craq = connect(node)) {
      for (int i = 0; i < PLAIN_ITEMS; i++) {
        assertThat(craq.set(round + i, round + " " + i)).isEqualTo("STORED");
      }
      assertThat(craq.ask("set " + round + "-counter 77 0 2\r\n41")).isEqualTo("STORED");
      assertThat(craq.ask("incr " + round + "-counter 1")).isEqualTo("42");
      assertThat(craq.set(round + "-deleted", round)).isEqualTo("STORED");
      assertThat(craq.ask("delete " + round + "-deleted")).isEqualTo("DELETED");
    }
  }

  @Override
  public void check(Node node, String round) throws IOException {
    try (MemcachedClient craq = connect(node)) {
      for (int i = 0; i < PLAIN_ITEMS; i++) {
        assertThat(craq.get(round + i)).isEqualTo(round + " " + i);
      }
      assertThat(craq.get(round + "-counter")).isEqualTo("42");
      assertThat(craq.ask("mg " + round + "-counter f")).isEqualTo("HD f77");
      assertThat(craq.get(round + "-deleted")).isEqualTo("END");
    }
  }

  private static MemcachedClient connect(Node node) throws IOException {
    Optional<String> secret = node.secret();
    MemcachedClient craq = new MemcachedClient(node.port("memcached"));
    if (secret.isPresent()) {
      assertThat(craq.set("login", EARLY + " " + secret.get())).isEqualTo("STORED");
    }
    return craq;
  }
}
