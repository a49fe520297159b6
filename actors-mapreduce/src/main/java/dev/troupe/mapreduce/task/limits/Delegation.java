package dev.troupe.mapreduce.task.limits;

import dev.troupe.mapreduce.task.limits.LimitSettings.CgroupUse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The subtree of cgroups that a node was given, as by systemd's {@code Delegate=}.
 *
 * <pre>
 * troupe.service/
 *   troupe-node/         the node, in version 2
 *   troupe-tasks-ID/     the limits of all its tasks, and their claim on the processor
 *     ID/                one container
 * </pre>
 */
final class Delegation {
  private static final String NODE = "troupe-node";

  private Delegation() {}

  /**
   * Makes the group for a worker's tasks, and clears what a killed node has left there.
   *
   * @param own the group in which this process runs
   * @param uid this process's account
   * @throws IOException that says why the node has no cgroups
   */
  static Cgroup open(Optional<Cgroup> own, long uid, CgroupUse use, String id) throws IOException {
    if (use == CgroupUse.OFF) {
      throw new IOException(LimitSettings.SECTION + "cgroups is off");
    }
    Cgroup given = own.orElseThrow(() -> new IOException("the system has none"));
    if (given.memory().endsWith(NODE)) {
      given = given.withAncestors().get(1);
    }
    if (use == CgroupUse.AUTO && !isGiven(given, uid)) {
      throw new IOException("the node was given no cgroup of its own");
    } else if (!given.canLimit()) {
      throw new IOException("the node's cgroup lacks the controller memory or pids");
    }
    if (given.version() == Cgroup.Version.V2) {
      given.child(NODE).create().add(ProcessHandle.current().pid());
      given.handDownControllers();
    }
    Cgroup tasks = given.child("troupe-tasks-" + id).create();
    tasks.children().forEach(Cgroup::remove);
    tasks.handDownControllers();
    return tasks;
  }

  /** Root owns every group, and a desktop's user that of her terminal. Neither was given one. */
  private static boolean isGiven(Cgroup group, long uid) throws IOException {
    for (Path folder : group.folders()) {
      if (uid == 0 || Machine.owner(folder) != uid || !Files.isWritable(folder)) {
        return false;
      }
    }
    return List.of(ProcessHandle.current().pid()).containsAll(group.members())
        && !isUndelegatedUnitOfUser(group.memory());
  }

  /**
   * A user's own systemd gives her account the groups of all her units, and marks those with
   * Delegate=. It would stop any other unit once the kernel has killed a task in it.
   */
  private static boolean isUndelegatedUnitOfUser(Path folder) {
    try {
      return folder.toString().contains("/user@")
          && Files.getAttribute(folder, "user:delegate") == null;
    } catch (IOException | IllegalArgumentException | UnsupportedOperationException unmarked) {
      return true;
    }
  }
}
