package dev.troupe.app.zookeeper.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.kv.Password;
import dev.troupe.app.options.CommandGroup;
import dev.troupe.app.options.LocalOptions;
import dev.troupe.app.options.TimeLimit;
import dev.troupe.app.options.TlsOptions;
import dev.troupe.app.routes.CommandUser;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.zk.ZkConnection;
import dev.troupe.app.zk.ZkLogin;
import dev.troupe.app.zk.ZkNodes;
import dev.troupe.app.zk.ZkTransport;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The commands of ZooKeeper. */
@Command(
    name = "zk",
    description = {
      "Reads and writes znodes in ZooKeeper, the coordination service.",
      "Each command is a session of its own. It sees all writes that were answered before it."
    },
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Paths begin with '/'. '-' in place of DATA or FILE is standard input or output."
    },
    subcommands = {
      ZkReadCommands.Ls.class,
      ZkReadCommands.Get.class,
      ZkWriteCommands.Set.class,
      ZkWriteCommands.Create.class,
      ZkWriteCommands.Rm.class,
      ZkWatchCommand.class,
      ZkReadCommands.Status.class,
      ZkAccessCommands.Acl.class,
      ZkAccessCommands.Digest.class,
      ZkAdminCommands.Sessions.class,
      ZkAdminCommands.Backup.class,
      ZkAdminCommands.Restore.class,
      ZkImportCommand.class,
    })
public final class ZkCommand extends CommandGroup {
  private static final String SERVER = "([^\\s,/:\\[\\]]+|\\[[0-9a-fA-F:.]+\\]):[0-9]{1,5}";

  @Mixin private final LocalOptions cluster = new LocalOptions();

  @Option(
      names = "--server",
      scope = ScopeType.INHERIT,
      paramLabel = "HOST:PORT",
      description =
          "Speak with this ZooKeeper port, of any machine, or with a list of them. "
              + "Not for sessions, backup, restore and import.")
  private String servers;

  @Option(
      names = "--auth",
      scope = ScopeType.INHERIT,
      paramLabel = "FILE",
      description =
          "A file with USER:PASSWORD in its first line (default: the value of TROUPE_ZK_AUTH).")
  private Path authFile;

  @Option(
      names = "--sasl",
      scope = ScopeType.INHERIT,
      description = "Log in as that user by SASL (DIGEST-MD5), in place of the scheme digest.")
  private boolean sasl;

  @Mixin private final TlsOptions trust = new TlsOptions();

  @Option(
      names = "--cert",
      scope = ScopeType.INHERIT,
      paramLabel = "FILE",
      description =
          "Prove an x509 identity by this PEM file, which has a certificate and its key; "
              + "implies --tls.")
  private Path cert;

  @Option(
      names = "--json",
      scope = ScopeType.INHERIT,
      description = "Print one JSON object and nothing else.")
  boolean json;

  @Option(
      names = "--timeout",
      scope = ScopeType.INHERIT,
      paramLabel = "SECONDS",
      defaultValue = "30",
      description = "How long each step may wait, 1 to 3600 (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds;

  /** Where bytes come from and go to; picocli knows only writers of text. */
  InputStream in = System.in;

  PrintStream bytes = System.out;

  Duration limit() {
    return TimeLimit.of(timeoutSeconds, 1);
  }

  ZkTransport transport() {
    Path cacert =
        trust.cacert == null && servers == null ? cluster.authority().orElse(null) : trust.cacert;
    return ZkTransport.of("--", trust.tls, cacert, cert);
  }

  Optional<String> auth() {
    return secret("--auth", authFile, "TROUPE_ZK_AUTH");
  }

  ZkLogin login() {
    Optional<String> auth = auth();
    Optional<String> user = auth.or(CommandUser::ofEnvironment);
    return new ZkLogin("--", user, sasl || !user.equals(auth));
  }

  /** From the file if there is one, else from the environment. No message shows it. */
  public static Optional<String> secret(String option, Path file, String variable) {
    if (file != null && file.toString().contains(":") && !Files.exists(file)) {
      throw CommandFailure.usage(
          option
              + " takes a file that has USER:PASSWORD, not the login itself, and no such file exists");
    }
    Optional<String> secret =
        file != null
            ? Optional.of(Password.read(option, file))
            : Optional.ofNullable(System.getenv(variable)).filter(text -> !text.isEmpty());
    return secret.map(text -> checkSecret(file != null ? option + ": " + file : variable, text));
  }

  static String checkSecret(String source, String text) {
    if (text.indexOf(':') < 1) {
      throw CommandFailure.usage(source + " must have USER:PASSWORD");
    }
    return text;
  }

  ZkNodes nodes() {
    limit();
    if (servers != null) {
      throw CommandFailure.usage(
          "this command needs a node of this machine, not --server; name the cluster with --data or --config");
    }
    return new ZkNodes(localCluster());
  }

  KnownCluster localCluster() {
    return cluster.require();
  }

  ZkConnection connect() {
    ZkLogin login = login();
    ZkTransport transport = transport();
    if (servers == null) {
      return nodes().connect(transport, login, limit());
    }
    if (cluster.isGiven()) {
      throw CommandFailure.usage(
          "--server names the cluster, so leave out --config, --data and --base-port");
    }
    return connect(checkServers("--server", servers), transport, login);
  }

  ZkConnection connect(String list, ZkTransport transport, ZkLogin login) {
    String silent = "no ZooKeeper answers at %s within %s s".formatted(list, timeoutSeconds);
    return ZkConnection.open(
        list,
        transport,
        login,
        limit(),
        () -> new CommandFailure(ExitCode.NOBODY, silent + transport.doubt()));
  }

  static String checkServers(String what, String list) {
    for (String server : list.split(",", -1)) {
      if (!server.matches(SERVER)
          || Integer.parseInt(server.substring(server.lastIndexOf(':') + 1)) > 65_535) {
        throw CommandFailure.usage(what + " must be HOST:PORT, not '" + server + "'");
      }
    }
    return list;
  }
}
