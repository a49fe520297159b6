package dev.troupe.app.zookeeper.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.zk.Draft;
import dev.troupe.app.zk.ImportWarnings;
import dev.troupe.app.zk.TreeImport;
import dev.troupe.app.zk.ZkAdmin;
import dev.troupe.app.zk.ZkConnection;
import dev.troupe.app.zk.ZkLogin;
import dev.troupe.app.zk.ZkNodes;
import dev.troupe.app.zk.ZkTransport;
import dev.troupe.zookeeper.backup.ApacheFolder;
import dev.troupe.zookeeper.client.ZooKeeperFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code zk import}. */
@Command(
    name = "import",
    description = {
      "Copies a tree from another ZooKeeper into the cluster.",
      "It adds all znodes or none, with their data, ACLs, versions and sequence counters. It "
          + "leaves out ephemerals and /zookeeper. The copy is not of one moment, so stop the "
          + "source's writers first."
    })
final class ZkImportCommand extends ZkBase {
  @Parameters(
      paramLabel = "HOST:PORT/PATH",
      description = "The source's server, or a list of them, and the tree (default: /).")
  private String source;

  @Option(
      names = "--to",
      paramLabel = "PATH",
      description = "The tree's path in the cluster (default: as in the source).")
  private String to;

  @Option(
      names = "--source-auth",
      paramLabel = "FILE",
      description =
          "A file with the source's USER:PASSWORD (default: the value of TROUPE_ZK_SOURCE_AUTH).")
  private Path authFile;

  @Option(names = "--source-sasl", description = "As --sasl, for the source.")
  private boolean sasl;

  @Option(names = "--source-tls", description = "As --tls, for the source.")
  private boolean tls;

  @Option(
      names = "--source-cacert",
      paramLabel = "FILE",
      description = "As --cacert, for the source.")
  private Path cacert;

  @Option(names = "--source-cert", paramLabel = "FILE", description = "As --cert, for the source.")
  private Path cert;

  @Option(
      names = "--skip-unreadable",
      description = "Leave out znodes that the source's ACLs hide, with all below them.")
  private boolean skipUnreadable;

  @Option(
      names = "--open-acl",
      description =
          "Open all copies to everybody, as for a source whose ACLs name Kerberos principals.")
  private boolean openAcl;

  @Option(
      names = "--source-data",
      paramLabel = "DIR",
      description =
          "The dataDir of one of the source's servers, or a copy, and again for a dataLogDir. Only these files tell containers and TTL znodes from others.")
  private List<Path> folders = new ArrayList<>();

  @Option(
      names = "--all-persistent",
      description = "Without --source-data: no copy ever expires, even if its original does.")
  private boolean allPersistent;

  @Override
  int work() throws IOException {
    int slash = source.contains("/") ? source.indexOf('/') : source.length();
    String servers = ZkCommand.checkServers("the source", source.substring(0, slash));
    String from = slash == source.length() ? "/" : path(source.substring(slash));
    String target = to == null ? from : path(to);
    if (TreeImport.isSystem(target)) {
      throw CommandFailure.usage(
          target + " is reserved for ZooKeeper itself; --to names another path");
    }
    Optional<String> auth = ZkCommand.secret("--source-auth", authFile, "TROUPE_ZK_SOURCE_AUTH");
    ZkLogin login = new ZkLogin("--source-", auth, sasl);
    ZkTransport transport = ZkTransport.of("--source-", tls, cacert, cert);
    Optional<ApacheFolder> kinds = kinds();
    ZkNodes nodes = zk.nodes();
    List<String> ancestors;
    try (ZkConnection cluster = nodes.connect(zk.transport(), zk.login(), zk.limit())) {
      ancestors = TreeImport.missingAncestors(cluster, target);
    }
    TreeImport.Plan plan =
        new TreeImport.Plan(from, target, ancestors, skipUnreadable, openAcl, kinds);
    ZkAdmin admin = new ZkAdmin(nodes.first(), zk.auth(), zk.limit(), screen());
    ImportWarnings warnings = ImportWarnings.of(admin);
    try (Draft draft = Draft.temporary()) {
      TreeImport.LeftOut leftOut = copy(servers, transport, login, plan, draft, warnings);
      report(plan, admin.restore(draft.file()), leftOut);
    }
    warnings.lines().forEach(result.putArray("warnings")::add);
    warnings.lines().forEach(line -> screen().line("warning: " + line));
    return ExitCode.OK;
  }

  private Optional<ApacheFolder> kinds() {
    if (folders.isEmpty() != allPersistent) {
      throw CommandFailure.usage(
          "ZooKeeper's protocol does not tell which znodes expire; give either --source-data with the source's dataDir, or --all-persistent to make containers and TTL znodes permanent");
    }
    try {
      return allPersistent ? Optional.empty() : Optional.of(ApacheFolder.read(folders));
    } catch (IOException e) {
      throw CommandFailure.usage("--source-data: " + e);
    }
  }

  private TreeImport.LeftOut copy(
      String servers,
      ZkTransport transport,
      ZkLogin login,
      TreeImport.Plan plan,
      Draft draft,
      ImportWarnings warnings)
      throws IOException {
    Screen screen = screen();
    try (ZkConnection connection = zk.connect(servers, transport, login);
        OutputStream out = draft.write()) {
      return TreeImport.copy(connection, plan, out, screen, warnings);
    } catch (ZooKeeperFailure.Refused refused) {
      throw CommandFailure.failed(
          "nothing was imported: the source: " + refused.getMessage(), refused);
    } finally {
      screen.clear();
    }
  }

  private void report(TreeImport.Plan plan, long made, TreeImport.LeftOut leftOut) {
    long copied = made - plan.ancestors().size();
    plan.ancestors()
        .forEach(result.put("path", plan.to()).put("znodes", copied).putArray("ancestors")::add);
    ObjectNode json = result.putObject("leftOut");
    json.put("ephemerals", leftOut.ephemerals()).put("zookeeper", leftOut.system());
    ArrayNode unreadable = json.putArray("unreadable");
    leftOut.unreadable().forEach(unreadable::add);

    say("imported %,d znodes at %s", copied, plan.to());
    plan.ancestors().forEach(path -> say("made %s, empty and with the ACL of %s", path, plan.to()));
    if (leftOut.ephemerals() > 0) {
      say("left out: %,d ephemerals", leftOut.ephemerals());
    }
    if (leftOut.system()) {
      say("left out: /zookeeper, with the source's quotas and members");
    }
    if (plan.to().equals("/")) {
      say("left out: the data and the ACL of %s", plan.from());
    }
    leftOut.unreadable().forEach(path -> say("left out: %s and all below it, unreadable", path));
    say("The copy is not of one moment: it may lack writes that the source took meanwhile.");
  }
}
