package dev.troupe.app.zookeeper.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.json.Json;
import dev.troupe.app.options.BaseCommand;
import dev.troupe.zookeeper.client.ZooKeeperFailure;
import java.io.IOException;
import java.time.Instant;
import java.util.Locale;
import org.apache.zookeeper.common.PathUtils;
import org.apache.zookeeper.data.Stat;
import picocli.CommandLine.ParentCommand;

/** What all commands of ZooKeeper do: work, explain a refusal, print. */
abstract class ZkBase extends BaseCommand {
  static final String STANDARD = "-";

  @ParentCommand ZkCommand zk;

  /** What {@code --json} prints. */
  final ObjectNode result = Json.MAPPER.createObjectNode();

  @Override
  public final Integer call() throws IOException, InterruptedException {
    try {
      int status = work();
      printResult();
      return status;
    } catch (ZooKeeperFailure.Refused refused) {
      throw CommandFailure.failed(explain(refused), refused);
    }
  }

  /** Returns the exit status. */
  abstract int work() throws IOException, InterruptedException;

  /** The refusal, with the option that would help. */
  String explain(ZooKeeperFailure.Refused refused) {
    return refused.getMessage()
        + switch (refused.code()) {
          case NOAUTH, SESSIONCLOSEDREQUIRESASLAUTH ->
              "; --auth names a user, and --sasl makes it one of SASL";
          case MARSHALLINGERROR -> "; see troupe.zookeeper.max-request-bytes and max-reply-bytes";
          default -> "";
        };
  }

  /** Prints the result once; a command that goes on afterwards does so itself. */
  final void printResult() {
    if (zk.json && !result.isEmpty()) {
      out().println(result.toPrettyString());
      result.removeAll();
    }
    out().flush();
  }

  /** A line for people, which {@code --json} leaves out. */
  final void say(String format, Object... values) {
    if (!zk.json) {
      out().println(String.format(Locale.ROOT, format, values));
    }
  }

  /** {@code System.out} keeps its failures to itself. */
  final void flushBytes() throws IOException {
    if (zk.bytes.checkError()) {
      throw new IOException("cannot write to standard output");
    }
  }

  /** A valid path; a final slash, as shells add it, is dropped. */
  static String path(String typed) {
    return checked(typed.length() > 1 ? typed.replaceFirst("(?<=[^/])/$", "") : typed, false);
  }

  static String checked(String path, boolean sequential) {
    try {
      PathUtils.validatePath(path, sequential);
      return path;
    } catch (IllegalArgumentException e) {
      throw CommandFailure.usage("'" + path + "' is no znode's path: " + e.getMessage());
    }
  }

  /** The fields have the names of ZooKeeper's API. */
  static ObjectNode json(Stat stat) {
    return Json.MAPPER
        .createObjectNode()
        .put("czxid", stat.getCzxid())
        .put("mzxid", stat.getMzxid())
        .put("pzxid", stat.getPzxid())
        .put("ctime", Instant.ofEpochMilli(stat.getCtime()).toString())
        .put("mtime", Instant.ofEpochMilli(stat.getMtime()).toString())
        .put("version", stat.getVersion())
        .put("cversion", stat.getCversion())
        .put("aversion", stat.getAversion())
        .put("ephemeralOwner", "0x" + Long.toHexString(stat.getEphemeralOwner()))
        .put("dataLength", stat.getDataLength())
        .put("numChildren", stat.getNumChildren());
  }
}
