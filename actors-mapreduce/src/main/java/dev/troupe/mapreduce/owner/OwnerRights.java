package dev.troupe.mapreduce.owner;

import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.rights.PathRights;
import dev.troupe.gfs.rights.PathRights.Use;
import dev.troupe.gfs.rights.UserRights;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.task.files.LoggedTable;
import dev.troupe.net.users.Login;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A user's rights to GFS, with the folders of that user's jobs and chains.
 *
 * @param job the one for which the registry, a coordinator or a worker acts; empty for the user's
 *     own commands and code
 */
public record OwnerRights(Login user, Optional<String> job) implements PathRights {

  /** The planner keeps ids of files beside these, which workers trust. */
  private static final Pattern ATTACHMENT =
      Pattern.compile("/(job\\.jar|library-\\d+\\.jar|side-files/[^/]+|lease)");

  @Override
  public boolean allows(Use use, String path) {
    UserRights given = new UserRights(user);
    return given.allows(use, path)
        || (use == Use.SEE && isLogAbove(given, path))
        || (use != Use.ADMINISTER && allowsForJobs(use, path));
  }

  /** A folder may be a part of a table, which must not be read or written past its log. */
  private static boolean isLogAbove(UserRights given, String path) {
    int slash = path.lastIndexOf('/');
    return LoggedTable.isNameOfLog(path.substring(slash + 1))
        && given.allows(Use.SEE, path.substring(0, Math.max(1, slash)));
  }

  private boolean allowsForJobs(Use use, String path) {
    if (!user.mayWrite(JobOwner.SYSTEM)) {
      return false;
    } else if (path.equals("/") || path.equals(JobPaths.ROOT)) {
      return use == Use.SEE || use == Use.MAKE_FOLDER;
    } else if (!path.startsWith(JobPaths.ROOT + "/")) {
      return use == Use.SEE && LoggedTable.isNameOfLog(path.substring(1));
    }
    String name = path.substring(JobPaths.ROOT.length() + 1).split("/", 2)[0];
    String rest = path.substring(JobPaths.folder(name).length());
    Optional<String> skipper = JobPaths.skippedBy(name);
    String id = skipper.orElse(ChainJob.owner(name));
    if (!JobOwner.controls(user, id)) {
      return use == Use.SEE && rest.isEmpty() && LoggedTable.isNameOfLog(name);
    }
    boolean isChain = skipper.isEmpty() && !id.equals(name);
    return isChain
        || job.equals(Optional.of(id))
        || switch (use) {
          case WRITE -> ATTACHMENT.matcher(rest).matches();
          case DELETE, MAKE_FOLDER -> rest.isEmpty();
          default -> true;
        };
  }

  @Override
  public GfsException denial(Use use, String path) {
    return new UserRights(user).denial(use, path);
  }
}
