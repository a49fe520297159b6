package dev.troupe.app.setup;

import dev.troupe.app.disk.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes the folder of a voter's successor. The plan changes only when the cluster has, so a wrong
 * host leaves no trace in later folders.
 *
 * @param old the voter's name
 */
public record Successors(ClusterFolders folders, String old, String host) {

  /**
   * Returns the successor's folder, and writes it unless an earlier call or {@code init add} has.
   *
   * @param voters the hosts of the running cluster's voters, by name
   */
  public Path folder(SortedMap<String, String> voters)
      throws IOException, GeneralSecurityException {
    Authority ca = folders.readAuthority();
    ClusterPlan plan = folders.plan();
    Optional<String> written = pending().or(() -> added(plan, voters));
    if (written.isPresent()) {
      return folders.top().resolve(written.get());
    }
    String name = host.equals(voters.get(old)) ? old : folders.nextName(plan, voters.keySet());
    SortedMap<String, String> after = new TreeMap<>(voters);
    after.remove(old);
    after.put(name, host);
    String settings = plan.withVoters(after).voterSettings(name, true);
    // The node may still have its first key, whose certificate `init renew` must go on renewing.
    String holder = name;
    for (int i = 2; folders.isTaken(holder); i++) {
      holder = name + "_" + i;
    }
    folders.writeNode(ca, holder, host, settings);
    Disk.replace(note(), host + "\n" + holder + "\n");
    return folders.top().resolve(holder);
  }

  /** Makes these the voters that later folders name. */
  public void finish(SortedMap<String, String> voters) throws IOException {
    folders.readAuthority();
    folders.replacePlan(folders.plan().withVoters(voters));
    Files.deleteIfExists(note());
  }

  private Path note() {
    return folders.authority().resolve(old + ".successor");
  }

  private Optional<String> pending() throws IOException {
    List<String> lines = Disk.lines(note());
    return lines.size() == 2 && lines.get(0).equals(host)
        ? Optional.of(lines.get(1))
        : Optional.empty();
  }

  private Optional<String> added(ClusterPlan plan, Map<String, String> voters) {
    return plan.voters().entrySet().stream()
        .filter(it -> it.getValue().equals(host) && !it.getKey().equals(old))
        .map(Map.Entry::getKey)
        .filter(name -> !voters.containsKey(name))
        .findFirst();
  }
}
