package dev.troupe.app.zookeeper.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.zk.AclText;
import dev.troupe.app.zk.TreeWalk;
import dev.troupe.app.zk.ZkConnection;
import dev.troupe.zookeeper.ZooKeeperSettings;
import dev.troupe.zookeeper.client.Znodes;
import dev.troupe.zookeeper.client.ZooKeeperFailure;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code zk set}, {@code create} and {@code rm}. */
final class ZkWriteCommands {
  /** No setting lets a request be longer. */
  private static final int MAX_DATA_BYTES = ZooKeeperSettings.LONGEST_REQUEST_BYTES;

  private ZkWriteCommands() {}

  /** The condition of a write. */
  static final class Condition {
    @Option(
        names = "--if-version",
        paramLabel = "N",
        description = "Fail unless `stat` shows this version (acl: aversion).")
    private Integer version;

    int version() {
      return version == null ? Znodes.ANY_VERSION : version;
    }
  }

  private static byte[] data(String typed, InputStream in) throws IOException {
    byte[] data =
        typed.equals(ZkBase.STANDARD) ? in.readNBytes(MAX_DATA_BYTES) : typed.getBytes(UTF_8);
    if (data.length >= MAX_DATA_BYTES) {
      throw CommandFailure.failed(
          "a znode's data must be shorter than " + (MAX_DATA_BYTES >> 20) + " MiB");
    }
    return data;
  }

  @Command(name = "set", description = "Replaces a znode's data; prints its new version.")
  static final class Set extends ZkBase {
    @Parameters(index = "0", paramLabel = "PATH", description = "The znode.")
    private String typed;

    @Parameters(
        index = "1",
        paramLabel = "DATA",
        description = "The data, or - for standard input.")
    private String text;

    @Mixin private Condition condition;

    @Override
    int work() throws IOException {
      String path = path(typed);
      byte[] data = data(text, zk.in);
      try (ZkConnection connection = zk.connect()) {
        Stat stat = connection.write(session -> session.setData(path, data, condition.version()));
        result.put("path", path).set("stat", json(stat));
        say("%d", stat.getVersion());
      }
      return ExitCode.OK;
    }
  }

  @Command(name = "create", description = "Makes a znode; prints its path.")
  static final class Create extends ZkBase {
    @Parameters(index = "0", paramLabel = "PATH", description = "The znode.")
    private String typed;

    @Parameters(
        index = "1",
        paramLabel = "DATA",
        arity = "0..1",
        description = "The data, or - for standard input (default: none).")
    private String text = "";

    @Option(
        names = {"-p", "--parents"},
        description = "Make missing ancestors, empty and open to all.")
    private boolean parents;

    @Option(
        names = {"-s", "--sequential"},
        description = "Append the parent's counter to the name.")
    private boolean sequential;

    @Option(
        names = {"-e", "--ephemeral"},
        description = "The command stays until Ctrl-C or --for, and the znode ends with it.")
    private boolean ephemeral;

    @Mixin private ZkStay stay;

    @Option(
        names = {"-c", "--container"},
        description = "The znode goes after its last child.")
    private boolean container;

    @Option(
        names = "--ttl",
        paramLabel = "SECONDS",
        description = "The znode goes when it has no children and was not set for so long.")
    private Integer ttl;

    @Option(
        names = "--acl",
        paramLabel = "ENTRY",
        defaultValue = "world:anyone:cdrwa",
        description = "An entry as for `zk acl`; may be repeated (default: ${DEFAULT-VALUE}).")
    private List<String> entries;

    @Override
    int work() throws IOException, InterruptedException {
      CreateMode mode = mode();
      String path = sequential ? checked(typed, true) : path(typed);
      List<ACL> acl = entries.stream().map(AclText::parse).toList();
      byte[] data = data(text, zk.in);
      long millis = ttl == null ? Znodes.NO_TTL : ttl * 1000L;
      try (ZkConnection connection = zk.connect()) {
        if (parents) {
          connection.read(session -> session.ensure(Znodes.parent(path), CreateMode.PERSISTENT));
        }
        Znodes.Created made =
            connection.write(session -> session.create(path, data, mode, acl, millis));
        result.put("path", made.path()).set("stat", json(made.stat()));
        say("%s", made.path());
        if (ephemeral) {
          printResult();
          screen().line(made.path() + " stays until this command ends");
          stay.run(connection, screen(), event -> true);
        }
      }
      return ExitCode.OK;
    }

    private CreateMode mode() {
      stay.check();
      if (Stream.of(ephemeral, container, ttl != null).filter(given -> given).count() > 1) {
        throw CommandFailure.usage("give one of --ephemeral, --container and --ttl at most");
      } else if (container && sequential) {
        throw CommandFailure.usage("a container cannot be sequential");
      } else if (stay.isLimited() && !ephemeral) {
        throw CommandFailure.usage("--for goes with --ephemeral");
      } else if (ttl != null && ttl < 1) {
        throw CommandFailure.usage("--ttl must be at least 1, not " + ttl);
      } else if (ttl != null) {
        return sequential
            ? CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL
            : CreateMode.PERSISTENT_WITH_TTL;
      } else if (ephemeral) {
        return sequential ? CreateMode.EPHEMERAL_SEQUENTIAL : CreateMode.EPHEMERAL;
      } else if (container) {
        return CreateMode.CONTAINER;
      }
      return sequential ? CreateMode.PERSISTENT_SEQUENTIAL : CreateMode.PERSISTENT;
    }

    @Override
    String explain(ZooKeeperFailure.Refused refused) {
      return refused.code() == Code.NONODE
          ? typed + ": its parent is missing; -p makes it"
          : super.explain(refused);
    }
  }

  @Command(
      name = "rm",
      description = {
        "Deletes znodes.",
        "The command stops at the first one that it cannot delete."
      })
  static final class Rm extends ZkBase {
    @Parameters(paramLabel = "PATH", arity = "1..*", description = "The znodes.")
    private List<String> typed;

    @Option(
        names = {"-r", "-R", "--recursive"},
        description = "Delete all znodes below them first, one by one.")
    private boolean recursive;

    @Mixin private Condition condition;

    private long deleted;

    @Override
    int work() throws IOException {
      List<String> paths = typed.stream().map(ZkBase::path).toList();
      for (String path : paths) {
        if (path.matches("/|/zookeeper(/quota|/config)?")) {
          throw CommandFailure.usage(path + " cannot be deleted; name the znodes below it");
        }
      }
      if (recursive && condition.version() != Znodes.ANY_VERSION) {
        throw CommandFailure.usage(
            "--if-version checks one znode, and -r deletes many; leave out one of them");
      }
      try (ZkConnection connection = zk.connect()) {
        for (String path : paths) {
          if (recursive) {
            deleteBelow(connection, path);
          }
          connection.write(session -> session.delete(path, condition.version()));
          deleted++;
        }
      }
      result.put("deleted", deleted);
      return ExitCode.OK;
    }

    private void deleteBelow(ZkConnection connection, String root) throws IOException {
      List<String> all =
          new ArrayList<>(
              TreeWalk.below(
                  connection,
                  root,
                  refused -> {
                    throw refused;
                  }));
      Collections.reverse(all);
      Screen screen = screen();
      long before = deleted;
      try {
        // A session's requests run in their order, so a parent finds its children gone.
        TreeWalk.run(
            connection,
            all,
            (session, path) ->
                Znodes.recover(session.delete(path, Znodes.ANY_VERSION), Code.NONODE, null),
            (path, gone) -> {
              long done = ++deleted - before;
              screen.progress(
                  done, all.size(), String.format(Locale.ROOT, "deleted %,d znodes", done));
              return List.of();
            });
      } finally {
        screen.clear();
      }
    }

    @Override
    String explain(ZooKeeperFailure.Refused refused) {
      if (refused.code() == Code.NOTEMPTY) {
        return refused.getMessage() + (recursive ? " again" : "; -r deletes them");
      }
      return super.explain(refused);
    }
  }
}
