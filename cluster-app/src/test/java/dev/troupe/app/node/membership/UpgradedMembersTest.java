package dev.troupe.app.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.ops.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpgradedMembersTest {
  private static final Set<String> MEMBERS = Set.of("n1", "n2", "n3");

  @TempDir Path folder;

  private UpgradedMembers started(String name) throws Exception {
    return new UpgradedMembers(name, Files.createDirectories(folder.resolve(name)), "role", "can");
  }

  /** The status of a node; null stands for an old one. */
  private static ObjectNode status(UpgradedMembers node) {
    ObjectNode status = Json.MAPPER.createObjectNode();
    ObjectNode role = status.putObject("services").putObject("role").put("ready", true);
    if (node != null) {
      node.tell(role);
    }
    return status;
  }

  @Test
  void oneOldMemberHoldsAllBackAndTheResultOutlivesARestart() throws Exception {
    UpgradedMembers n1 = started("n1");
    n1.heard("n2", status(started("n2")), MEMBERS);
    n1.heard("n3", status(null), MEMBERS);
    assertThat(n1.all()).isFalse();
    n1.heard("n3", status(started("n3")), MEMBERS);
    assertThat(n1.all()).isTrue();
    assertThat(started("n1").all()).isTrue();

    UpgradedMembers n2 = started("n2");
    n2.heard("n1", status(n1), MEMBERS);
    assertThat(n2.all()).isTrue();
  }
}
