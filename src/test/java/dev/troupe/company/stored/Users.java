package dev.troupe.company.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.company.Cli;
import dev.troupe.company.faults.Resp;
import java.io.IOException;
import java.nio.file.Files;

/** A user who may write, one who may only read, and one who was removed. */
final class Users implements Subject {
  @Override
  public int firstFormat() {
    return 4;
  }

  @Override
  public boolean isInBackups(int format) {
    return true;
  }

  @Override
  public void write(Node node, String round) throws IOException {
    add(node, round, "--write=store,gfs,craq,zookeeper");
    add(node, round + "-reader", "--read=store");
    add(node, round + "-removed", "--write=store");
    node.troupe("users", "remove", round + "-removed");
  }

  static void add(Node node, String name, String rights) throws IOException {
    Files.writeString(node.note(name + ".user"), node.troupe("users", "add", name, rights));
  }

  static String secret(Node node, String name) throws IOException {
    return Files.readString(node.note(name + ".user")).strip().substring(name.length() + 1);
  }

  @Override
  public void check(Node node, String round) throws Exception {
    assertThat(as(node, round, "DEL")).isEqualTo(0L);
    assertThat(as(node, round + "-reader", "EXISTS")).isEqualTo(0L);
    assertThatThrownBy(() -> as(node, round + "-reader", "DEL")).hasMessageStartingWith("NOPERM");
    assertThatThrownBy(() -> as(node, round + "-removed", "EXISTS"))
        .hasMessageStartingWith("WRONGPASS");
  }

  private static Object as(Node node, String name, String command) throws Exception {
    return as(node, name, secret(node, name), command);
  }

  static Object as(Node node, String name, String secret, String command) throws Exception {
    try (Resp store = new Resp(node.port("redis"), Cli.LIMIT)) {
      store.ask("AUTH", name, secret);
      return store.ask(command, "no-such-key");
    }
  }
}
