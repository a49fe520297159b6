package dev.troupe.app.zookeeper.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.zk.TreeWalk;
import dev.troupe.app.zk.ZkConnection;
import dev.troupe.zookeeper.client.Znodes;
import dev.troupe.zookeeper.client.ZooKeeperFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.data.Stat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code zk ls}, {@code get} and {@code stat}. */
final class ZkReadCommands {

  private ZkReadCommands() {}

  @Command(name = "ls", description = "Lists the names of a znode's children.")
  static final class Ls extends ZkBase {
    @Parameters(
        paramLabel = "PATH",
        arity = "0..1",
        defaultValue = "/",
        description = "The znode (default: /).")
    private String typed;

    @Option(
        names = {"-R", "-r", "--recursive"},
        description = "List the paths of all znodes below it. Exits with 1 if an ACL hides some.")
    private boolean recursive;

    @Override
    int work() throws IOException {
      String path = path(typed);
      List<ZooKeeperFailure.Refused> refusals = new ArrayList<>();
      List<String> found;
      try (ZkConnection connection = zk.connect()) {
        found =
            recursive
                ? TreeWalk.below(connection, path, refusals::add)
                : connection.read(session -> session.getChildren(path)).stream().sorted().toList();
      }
      ArrayNode list = result.put("path", path).putArray(recursive ? "paths" : "children");
      for (String each : found) {
        list.add(each);
        say("%s", each);
      }
      refusals.forEach(refused -> screen().line("troupe: " + explain(refused)));
      return refusals.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }
  }

  @Command(
      name = "get",
      description = {
        "Prints a znode's data, byte for byte.",
        "With --json: the stat, the data as base64, and as text if they are UTF-8."
      })
  static final class Get extends ZkBase {
    @Parameters(paramLabel = "PATH", description = "The znode.")
    private String typed;

    @Override
    int work() throws IOException {
      String path = path(typed);
      Znodes.Content content;
      try (ZkConnection connection = zk.connect()) {
        content = connection.read(session -> session.getData(path));
      }
      byte[] data = content.data() == null ? new byte[0] : content.data();
      if (zk.json) {
        result.put("path", path).put("text", text(data)).put("base64", data);
        result.set("stat", json(content.stat()));
        return ExitCode.OK;
      }
      zk.bytes.write(data);
      if (System.console() != null && data.length > 0 && data[data.length - 1] != '\n') {
        zk.bytes.println(); // so that the prompt has a line of its own
      }
      flushBytes();
      return ExitCode.OK;
    }

    private static String text(byte[] data) {
      try {
        return UTF_8.newDecoder().decode(ByteBuffer.wrap(data)).toString();
      } catch (CharacterCodingException e) {
        return null;
      }
    }
  }

  @Command(name = "stat", description = "Shows a znode's versions, times, size and owner.")
  static final class Status extends ZkBase {
    @Parameters(paramLabel = "PATH", description = "The znode.")
    private String typed;

    @Override
    int work() {
      String path = path(typed);
      Stat stat;
      try (ZkConnection connection = zk.connect()) {
        stat =
            connection
                .read(session -> session.exists(path))
                .orElseThrow(() -> CommandFailure.failed(path + ": no such znode"));
      }
      ObjectNode fields = json(stat);
      fields.properties().forEach(it -> say("%-15s %s", it.getKey(), it.getValue().asText()));
      result.put("path", path).set("stat", fields);
      return ExitCode.OK;
    }
  }
}
