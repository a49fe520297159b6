package dev.troupe.company.wholenode;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Sets items at the memcached ports. */
record CraqWorkload(Nodes nodes) implements Filler {
  @Override
  public String name() {
    return "craq";
  }

  private String ask(String request) throws IOException {
    return Lines.ask(
        nodes.anyPort("memcached"), request + "\r\n", line -> !line.startsWith("VALUE "));
  }

  private void set(String key, String value) throws IOException {
    String answer = ask("set " + key + " 0 0 " + value.length() + "\r\n" + value);
    if (!answer.equals("STORED")) {
      throw new IOException(answer);
    }
  }

  @Override
  public void write(int number) throws IOException {
    set("text" + number, Workload.text(number));
  }

  @Override
  public void check(List<Integer> acknowledged) throws IOException {
    for (int number : acknowledged) {
      assertThat(ask("get text" + number)).as("item %s", number).isEqualTo(Workload.text(number));
    }
  }

  @Override
  public void fill(int piece) throws IOException {
    set("fill" + piece, new String(Filler.noise(piece, 512 << 10), StandardCharsets.ISO_8859_1));
  }

  @Override
  public String refusal() {
    return "SERVER_ERROR out of memory";
  }

  @Override
  public void free(int pieces) throws IOException {
    for (int piece = 0; piece < pieces; piece++) {
      assertThat(ask("delete fill" + piece)).isIn("DELETED", "NOT_FOUND");
    }
  }
}
