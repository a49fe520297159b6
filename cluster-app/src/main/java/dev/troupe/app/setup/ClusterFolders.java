package dev.troupe.app.setup;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.login.AdminFile;
import dev.troupe.app.users.Credential;
import dev.troupe.cluster.PrivateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes the folders of a cluster's machines. The authority's folder has all that later commands
 * need, so the others may be moved away.
 *
 * @param top gets one folder for each node, and the administrator's
 * @param life of the certificates that are issued
 */
public record ClusterFolders(Path top, Path authority, Duration life) {
  public static final String ADMIN = "admin";

  private static final String CA = "ca.pem";
  private static final String CA_KEY = "ca.key";
  private static final String CERTIFICATE = "cert.pem";
  private static final String PLAN = "cluster.conf";
  private static final String SEED = "users.seed";

  /** Ends the command if a certificate cannot have that life. */
  public ClusterFolders {
    if (life.toDays() < 1 || life.compareTo(Authority.LIFE) > 0) {
      throw CommandFailure.usage(
          "--days must be 1 to " + Authority.LIFE.toDays() + ", not " + life.toDays());
    }
  }

  /** Writes all folders of a new cluster. */
  public void create(ClusterPlan plan) throws IOException, GeneralSecurityException {
    for (String name : Stream.concat(plan.voters().keySet().stream(), Stream.of(ADMIN)).toList()) {
      requireNew(top.resolve(name));
      if (authority
          .toAbsolutePath()
          .normalize()
          .startsWith(top.resolve(name).toAbsolutePath().normalize())) {
        throw CommandFailure.usage(
            "--authority must lie outside the folders that go to the machines");
      }
    }
    requireNew(authority);
    Authority ca = Authority.create();
    Credential admin = Credential.draw(ADMIN);
    write(authority, CA_KEY, ca.keyText());
    write(authority, CA, ca.certificate());
    write(authority, SEED, admin.seed());
    write(authority, PLAN, plan.text());
    for (var voter : plan.voters().entrySet()) {
      writeNode(ca, voter.getKey(), voter.getValue(), plan.voterSettings(voter.getKey(), false));
    }
    Path folder = writeIdentity(ca, ADMIN, Optional.empty());
    write(folder, "admin.user", admin.text() + "\n");
    write(folder, AdminFile.NAME, plan.adminSettings());
  }

  /** Writes the folder of one more node, and returns its name. No name is given twice. */
  public String add(String host, boolean votes) throws IOException, GeneralSecurityException {
    Authority ca = readAuthority();
    ClusterPlan before = plan();
    if (before.voters().values().stream().anyMatch(host::equalsIgnoreCase)) {
      throw CommandFailure.usage(
          "%s has a node already. If you have removed that, delete it from %s"
              .formatted(host, authority.resolve(PLAN)));
    }
    ClusterPlan.checkHosts(
        Stream.concat(before.voters().values().stream(), Stream.of(host)).toList());
    String name = nextName(before, Set.of());
    requireNew(top.resolve(name));
    if (votes) {
      ClusterPlan plan = before.withVoter(name, host);
      writeNode(ca, name, host, plan.voterSettings(name, true));
      replacePlan(plan);
      tellAdministrator(host);
    } else {
      writeNode(ca, name, host, before.nonVoterSettings(name, host));
    }
    return name;
  }

  /** Writes new certificates for all holders and for the authority, and returns the holders. */
  public Set<String> renew() throws IOException, GeneralSecurityException {
    Authority ca = readAuthority();
    Map<String, String> renewed = new TreeMap<>();
    for (String holder : holders()) {
      renewed.put(holder, ca.renew(issued().resolve(holder + ".pem"), life));
    }
    String own = ca.certificate();
    Disk.replace(authority.resolve(CA), own);
    for (var holder : renewed.entrySet()) {
      Path folder = PrivateFolder.create(top.resolve(holder.getKey()));
      Disk.replace(folder.resolve(CA), own);
      Disk.replace(folder.resolve(CERTIFICATE), holder.getValue());
    }
    return renewed.keySet();
  }

  public ClusterPlan plan() {
    return ClusterPlan.read(authority.resolve(PLAN));
  }

  /** Also refuses folders of another cluster, whose certificates a renewal would destroy. */
  Authority readAuthority() throws IOException {
    if (Files.notExists(authority.resolve(CA_KEY))) {
      throw CommandFailure.usage(
          authority
              + " has no "
              + CA_KEY
              + ": --authority names the folder that `troupe init` has made");
    }
    Authority ca = Authority.read(authority.resolve(CA), authority.resolve(CA_KEY));
    for (String holder : holders()) {
      Path certificate = top.resolve(holder).resolve(CERTIFICATE);
      if (Files.exists(certificate) && !ca.hasIssued(certificate)) {
        throw CommandFailure.usage(certificate + " is not of the authority in " + authority);
      }
    }
    return ca;
  }

  private Path issued() {
    return authority.resolve("issued");
  }

  private List<String> holders() throws IOException {
    try (Stream<Path> files = Files.list(issued())) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches("\\w+\\.pem"))
          .map(name -> name.replace(".pem", ""))
          .toList();
    }
  }

  boolean isTaken(String holder) throws IOException {
    return holders().contains(holder)
        || Files.exists(top.resolve(holder), LinkOption.NOFOLLOW_LINKS);
  }

  void replacePlan(ClusterPlan plan) throws IOException {
    Disk.replace(authority.resolve(PLAN), plan.text());
  }

  String nextName(ClusterPlan plan, Set<String> others) throws IOException {
    int last =
        Stream.of(holders(), plan.voters().keySet(), others)
            .flatMap(Collection::stream)
            .filter(name -> name.matches("n[0-9]{1,9}"))
            .mapToInt(name -> Integer.parseInt(name.substring(1)))
            .max()
            .orElse(0);
    return "n" + (last + 1);
  }

  private void tellAdministrator(String host) throws IOException {
    Path file = top.resolve(ADMIN).resolve(AdminFile.NAME);
    if (Files.exists(file)) {
      AdminFile.addHost(file, host);
    }
  }

  void writeNode(Authority ca, String name, String host, String settings)
      throws IOException, GeneralSecurityException {
    Path folder = writeIdentity(ca, name, Optional.of(host));
    write(folder, SEED, Files.readString(authority.resolve(SEED)));
    write(folder, "node.conf", settings);
  }

  private Path writeIdentity(Authority ca, String holder, Optional<String> host)
      throws IOException, GeneralSecurityException {
    KeyPair keys = Authority.newKeys();
    String certificate = ca.issue(holder, keys, host, life);
    write(issued(), holder + ".pem", certificate);
    Path folder = top.resolve(holder);
    write(folder, "key.pem", Authority.keyText(keys));
    write(folder, CERTIFICATE, certificate);
    write(folder, CA, Files.readString(authority.resolve(CA)));
    return folder;
  }

  private static void requireNew(Path folder) {
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
      throw CommandFailure.failed(
          folder
              + " exists, and init replaces no keys: name another folder, or see `troupe init --help`");
    }
  }

  /** A new file for its owner alone, also when it is copied out of the folder. */
  private static void write(Path folder, String name, String text) throws IOException {
    Path file = PrivateFolder.create(folder).resolve(name);
    try {
      Files.createFile(file, Disk.mode("rw-------"));
    } catch (UnsupportedOperationException noPermissions) {
      Files.createFile(file);
    }
    Files.writeString(file, text, StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
  }
}
