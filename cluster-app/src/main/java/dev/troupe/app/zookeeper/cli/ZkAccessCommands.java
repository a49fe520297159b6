package dev.troupe.app.zookeeper.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.disk.TextFiles;
import dev.troupe.app.kv.Password;
import dev.troupe.app.zk.AclText;
import dev.troupe.app.zk.ZkConnection;
import dev.troupe.zookeeper.client.Znodes;
import dev.troupe.zookeeper.tree.AclRules;
import java.io.Console;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code zk acl} and {@code digest}. */
final class ZkAccessCommands {

  private ZkAccessCommands() {}

  @Command(
      name = "acl",
      description = {
        "Shows a znode's ACL, or replaces it by the entries.",
        "An entry is world:anyone:PERMS, auth::PERMS for the user of --auth, "
            + "digest:USER:HASH:PERMS, sasl:USER:PERMS, ip:RANGE:PERMS or x509:NAME:PERMS. "
            + "PERMS are letters: "
            + "c creates and d deletes children, r reads, w writes, a changes the ACL."
      })
  static final class Acl extends ZkBase {
    @Parameters(index = "0", paramLabel = "PATH", description = "The znode.")
    private String typed;

    @Parameters(index = "1..*", paramLabel = "ENTRY", description = "The new entries.")
    private List<String> entries = List.of();

    @Mixin private ZkWriteCommands.Condition condition;

    @Override
    int work() {
      String path = path(typed);
      List<ACL> wanted = entries.stream().map(AclText::parse).toList();
      try (ZkConnection connection = zk.connect()) {
        if (wanted.isEmpty()) {
          show(path, connection.read(session -> session.getAcl(path)));
        } else {
          Stat stat = connection.write(it -> it.setAcl(path, wanted, condition.version()));
          result.put("path", path).set("stat", json(stat));
        }
      }
      return ExitCode.OK;
    }

    private void show(String path, Znodes.Access access) {
      ArrayNode list = result.put("path", path).putArray("acl");
      for (ACL entry : access.acl()) {
        list.addObject()
            .put("scheme", entry.getId().getScheme())
            .put("id", entry.getId().getId())
            .put("perms", AclText.perms(entry));
        say("%s", AclText.format(entry));
      }
      result.set("stat", json(access.stat()));
    }
  }

  @Command(
      name = "digest",
      description = {
        "Prints USER:HASH, for troupe.zookeeper.auth.users and for ACLs.",
        "USER:PASSWORD comes from --auth, TROUPE_ZK_AUTH or standard input. No cluster is needed."
      })
  static final class Digest extends ZkBase {
    @Override
    int work() throws IOException {
      Optional<String> given = zk.auth();
      String secret =
          given.isPresent() ? given.get() : ZkCommand.checkSecret("standard input", typed());
      String entry = AclRules.digest(secret.getBytes(UTF_8)).id();
      result.put("user", entry);
      say("%s", entry);
      return ExitCode.OK;
    }

    private String typed() throws IOException {
      Console console = System.console();
      if (console != null) {
        char[] line = console.readPassword("USER:PASSWORD (not shown): ");
        return line == null ? "" : new String(line);
      }
      String text = TextFiles.decode(zk.in.readNBytes(1 << 16));
      String line = text.lines().findFirst().orElse("");
      if (line.length() > Password.MAX_LENGTH) {
        throw CommandFailure.usage("USER:PASSWORD has over " + Password.MAX_LENGTH + " characters");
      }
      return line;
    }
  }
}
