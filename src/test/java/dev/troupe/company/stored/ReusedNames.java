package dev.troupe.company.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;

/** A user who has the name of a removed one, and therefore an id of her own. */
final class ReusedNames implements Subject {
  @Override
  public int firstFormat() {
    return 6;
  }

  @Override
  public boolean isInBackups(int format) {
    return true;
  }

  @Override
  public void write(Node node, String round) throws IOException {
    String name = round + "-again";
    Users.add(node, name, "--write=store");
    Files.writeString(node.note(name + ".first-secret"), Users.secret(node, name));
    node.troupe("users", "remove", name);
    Users.add(node, name, "--read=store");
    Files.writeString(node.note(name + ".id"), id(node, name));
  }

  @Override
  public void check(Node node, String round) throws Exception {
    String name = round + "-again";
    assertThat(id(node, name))
        .startsWith(name + "--")
        .isEqualTo(Files.readString(node.note(name + ".id")));
    assertThat(id(node, round)).isEqualTo(round);
    assertThat(Users.as(node, name, Users.secret(node, name), "EXISTS")).isEqualTo(0L);
    String first = Files.readString(node.note(name + ".first-secret"));
    assertThatThrownBy(() -> Users.as(node, name, first, "EXISTS"))
        .hasMessageStartingWith("WRONGPASS");
  }

  /** The cluster still knows whom it has removed. */
  @Override
  public void checkAfterKill(Node node) throws IOException {
    String name = EARLY + "-removed";
    node.troupe("users", "add", name, "--read=store");
    assertThat(id(node, name)).startsWith(name + "--");
  }

  private static String id(Node node, String name) {
    return node.json("users", "list").findParents("name").stream()
        .filter(user -> user.path("name").asText().equals(name))
        .findFirst()
        .orElseThrow()
        .path("id")
        .asText();
  }
}
