package dev.troupe.company.wholenode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.faults.Resp;
import dev.troupe.company.faults.Trio;
import java.io.IOException;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;

/** Sets pairs of keys, which often lie in different groups. */
record StoreWorkload(Nodes nodes) implements Filler {
  @Override
  public String name() {
    return "store";
  }

  private Resp connect() throws IOException {
    return new Resp(nodes.anyPort("redis"), Trio.LIMIT);
  }

  @Override
  public void write(int number) throws Exception {
    try (Resp store = connect()) {
      String text = Workload.text(number);
      assertThat(store.ask("MSET", "left" + number, text, "right" + number, text)).isEqualTo("OK");
    }
  }

  @Override
  public void check(List<Integer> acknowledged) throws Exception {
    try (Resp store = connect()) {
      for (int number : acknowledged) {
        assertThat(store.ask("MGET", "left" + number, "right" + number))
            .as("keys %s", number)
            .isEqualTo(Collections.nCopies(2, Workload.text(number)));
      }
    }
  }

  @Override
  public OptionalInt startsAt() {
    return NEAR_LOG_LIMIT;
  }

  @Override
  public void fill(int piece) throws Exception {
    try (Resp store = connect()) {
      store.ask(
          "SET",
          "fill" + piece,
          Base64.getEncoder().encodeToString(Filler.noise(piece, 256 << 10)));
    }
  }

  @Override
  public String refusal() {
    return "OOM.*disk";
  }

  @Override
  public void free(int pieces) throws Exception {
    try (Resp store = connect()) {
      for (int piece = 0; piece < pieces; piece++) {
        store.ask("DEL", "fill" + piece);
      }
    }
  }
}
