package dev.troupe.app.zk;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.Screen;
import dev.troupe.zookeeper.backup.ApacheFolder;
import dev.troupe.zookeeper.backup.Backup;
import dev.troupe.zookeeper.client.Znodes;
import dev.troupe.zookeeper.client.ZooKeeperSession;
import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.protocol.Stat;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.data.ACL;

/** Reads a subtree of another ZooKeeper into a {@link Backup}. */
public final class TreeImport {
  private static final String SYSTEM = "/zookeeper";
  private static final Set<String> SCHEMES = Set.of(Id.WORLD, Id.DIGEST, Id.SASL, Id.IP, Id.X509);

  /** Longer data are read one at a time, because many of them would fill the command's heap. */
  private static final int MAX_PIPELINED_BYTES = 1 << 20;

  /**
   * What to copy.
   *
   * @param ancestors those of {@code to} that the cluster lacks, the highest first
   * @param openAcl whether each znode becomes open to all
   * @param kinds empty if each znode becomes persistent
   */
  public record Plan(
      String from,
      String to,
      List<String> ancestors,
      boolean skipUnreadable,
      boolean openAcl,
      Optional<ApacheFolder> kinds) {}

  /**
   * What was left out.
   *
   * @param system whether /zookeeper was
   * @param unreadable znodes that were, each with all below it
   */
  public record LeftOut(long ephemerals, boolean system, List<String> unreadable) {}

  private record Found(List<String> children, Znodes.Content content, List<Acl> acl) {}

  private final ZkConnection source;
  private final ImportWarnings warnings;
  private final Plan plan;
  private final Screen screen;
  private final Backup backup;
  private final List<String> unreadable = new ArrayList<>();
  private long ephemerals;
  private boolean system;
  private long visited;
  private long known = 1;

  private TreeImport(
      ZkConnection source, Plan plan, Screen screen, Backup backup, ImportWarnings warnings) {
    this.source = source;
    this.warnings = warnings;
    this.plan = plan;
    this.screen = screen;
    this.backup = backup;
  }

  public static boolean isSystem(String path) {
    return path.equals(SYSTEM) || path.startsWith(SYSTEM + "/");
  }

  /** The ancestors that a path lacks in the cluster. Ends the command if the path exists. */
  public static List<String> missingAncestors(ZkConnection cluster, String path) {
    if (!path.equals("/") && exists(cluster, path)) {
      throw CommandFailure.failed(path + " exists already in the cluster; --to names another path");
    }
    List<String> missing = new ArrayList<>();
    for (String above = Znodes.parent(path);
        !exists(cluster, above);
        above = Znodes.parent(above)) {
      missing.add(0, above);
    }
    return missing;
  }

  private static boolean exists(ZkConnection cluster, String path) {
    return cluster.read(
        session ->
            Znodes.recover(
                session.exists(path).thenApply(stat -> stat.isPresent()), Code.NOAUTH, true));
  }

  /** Writes the plan's znodes as a backup, and shows each to {@code warnings}. */
  public static LeftOut copy(
      ZkConnection source, Plan plan, OutputStream out, Screen screen, ImportWarnings warnings)
      throws IOException {
    TreeImport work = new TreeImport(source, plan, screen, new Backup(out), warnings);
    TreeWalk.run(
        source,
        List.of(plan.from()),
        (session, path) -> TreeWalk.orRefusal(Znodes.optional(work.read(session, path))),
        work::visit);
    work.backup.finish();
    return new LeftOut(work.ephemerals, work.system, work.unreadable);
  }

  /** The stat is read after the list, so that its counter is beyond all listed children. */
  private CompletionStage<Found> read(ZooKeeperSession session, String path) {
    CompletionStage<List<String>> children = session.getChildren(path);
    CompletionStage<Znodes.Content> content =
        session
            .exists(path)
            .thenCompose(
                stat ->
                    stat.isPresent() && stat.get().getDataLength() > MAX_PIPELINED_BYTES
                        ? CompletableFuture.completedFuture(new Znodes.Content(null, stat.get()))
                        : session.getData(path));
    CompletionStage<List<Acl>> acl =
        plan.openAcl()
            ? CompletableFuture.completedFuture(Acl.OPEN)
            : session.getAcl(path).thenApply(it -> it.acl().stream().map(TreeImport::own).toList());
    return children.thenCompose(
        names -> content.thenCombine(acl, (data, entries) -> new Found(names, data, entries)));
  }

  private List<String> visit(String path, TreeWalk.Outcome<Found> outcome) throws IOException {
    screen.progress(
        ++visited, known, String.format(Locale.ROOT, "read %,d of %,d znodes", visited, known));
    if (outcome.refusal().isPresent()) {
      if (outcome.refusal().get().code() != Code.NOAUTH) {
        throw outcome.refusal().get();
      }
      return skip(path, "the source's ACL does not permit reading it");
    } else if (outcome.value().isEmpty()) {
      requireBelowTheRoot(path, "the source has no such znode");
      return List.of(); // deleted since it was listed
    }
    Found found = outcome.value().get();
    if (found.content().stat().getEphemeralOwner() != 0) {
      requireBelowTheRoot(path, "an ephemeral znode belongs to its session, and cannot be copied");
      ephemerals++;
      return List.of();
    } else if (!target(path).equals("/") && found.acl().stream().anyMatch(TreeImport::isHidden)) {
      return skip(path, "the source hides the digests of its ACL from all but its admins");
    }
    add(path, found);
    List<String> children = new ArrayList<>(TreeWalk.children(path, found.children()));
    system |= children.remove(SYSTEM);
    known += children.size();
    return children;
  }

  private void add(String path, Found found) throws IOException {
    String target = target(path);
    if (isSystem(target)) {
      throw failure(path, "it would become " + target + "; --to names another path");
    }
    for (Acl entry : target.equals("/") ? Acl.OPEN : found.acl()) {
      if (!SCHEMES.contains(entry.id().scheme())) {
        String scheme = entry.id().scheme();
        throw failure(
            path, "Troupe lacks its ACL's scheme " + scheme + "; --open-acl drops all ACLs");
      }
    }
    Znodes.Content content = found.content();
    if (content.data() == null && content.stat().getDataLength() > 0) {
      content = source.read(session -> session.getData(path));
    }
    Stat stat = own(content.stat());
    if (target.equals("/")) { // versions of 0 leave the cluster's root as it is
      stat = new Stat(0, 0, 0, 0, 0, stat.cversion(), 0, 0, 0, stat.numChildren(), stat.pzxid());
    }
    if (!target.equals("/")) {
      warnings.check(target, stat.dataLength(), found.children(), found.acl());
    } else {
      warnings.check(target, 0, found.children(), Acl.OPEN);
    }
    if (path.equals(plan.from())) {
      for (String ancestor : plan.ancestors()) {
        long zxid = stat.czxid();
        long time = stat.ctime();
        Stat ofOneChild = new Stat(zxid, zxid, time, time, 0, 1, 0, 0, 0, 1, zxid);
        backup.add(ancestor, new byte[0], found.acl(), ofOneChild);
      }
    }
    boolean isRoot = target.equals("/");
    backup.add(
        target,
        content.data(),
        isRoot ? Acl.OPEN : found.acl(),
        stat,
        isRoot ? 0 : storedOwner(path, stat));
  }

  private long storedOwner(String path, Stat stat) {
    if (plan.kinds().isEmpty() || path.equals("/")) {
      return 0;
    }
    return plan.kinds()
        .get()
        .owner(path, stat.czxid(), stat.ctime())
        .orElseThrow(
            () ->
                failure(
                    path,
                    "--source-data lacks it, so it may be one that expires; stop the writers, and name the source's present dataDir and dataLogDir"));
  }

  private String target(String path) {
    if (path.equals(plan.from())) {
      return plan.to();
    }
    int prefix = plan.from().equals("/") ? 1 : plan.from().length() + 1;
    return Znodes.child(plan.to(), path.substring(prefix));
  }

  private List<String> skip(String path, String why) {
    requireBelowTheRoot(path, why + "; give --source-auth");
    if (!plan.skipUnreadable()) {
      throw failure(path, why + "; give --source-auth or --skip-unreadable");
    }
    unreadable.add(path);
    return List.of();
  }

  private void requireBelowTheRoot(String path, String otherwise) {
    if (path.equals(plan.from())) {
      throw failure(path, otherwise);
    }
  }

  private static CommandFailure failure(String path, String why) {
    return CommandFailure.failed("nothing was imported: " + path + ": " + why);
  }

  /** A copy of such an entry would admit nobody. */
  private static boolean isHidden(Acl entry) {
    return entry.id().scheme().equals(Id.DIGEST) && entry.id().id().endsWith(":x");
  }

  private static Acl own(ACL entry) {
    return new Acl(entry.getPerms(), new Id(entry.getId().getScheme(), entry.getId().getId()));
  }

  private static Stat own(org.apache.zookeeper.data.Stat stat) {
    return new Stat(
        stat.getCzxid(),
        stat.getMzxid(),
        stat.getCtime(),
        stat.getMtime(),
        stat.getVersion(),
        stat.getCversion(),
        stat.getAversion(),
        stat.getEphemeralOwner(),
        stat.getDataLength(),
        stat.getNumChildren(),
        stat.getPzxid());
  }
}
