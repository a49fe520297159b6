package dev.troupe.gfs.rights;

import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.rights.PathRights.Use;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Right;
import java.util.List;

/** A user's rights to {@code gfs}. */
public record UserRights(Login user) implements PathRights {

  /** It has the code of administrators' jobs, so whoever could write there would be one. */
  public static final String JOBS_FOLDER = "/.mapreduce";

  /** WebHDFS keeps the snapshots of folders there. */
  public static final String SNAPSHOTS_FOLDER = "/.snapshots";

  /** S3 keeps the parts of unfinished uploads there. */
  public static final String UPLOADS_FOLDER = "/.s3-uploads";

  /** Begins the path of a backup's snapshot, which has copies of the working folders. */
  private static final String BACKUP = "/.troupe-backup-";

  private static final String SYSTEM = "gfs";

  @Override
  public boolean allows(Use use, String path) {
    return switch (use) {
      case SEE -> user.maySee(SYSTEM, path);
      case READ -> user.mayRead(SYSTEM, path) && !isReserved(path);
      case MAKE_FOLDER -> user.mayWriteWithin(SYSTEM, path) && !isReserved(path);
      case WRITE, DELETE -> user.mayWrite(SYSTEM, path) && !isReserved(path);
      case ADMINISTER -> user.isAdmin();
    };
  }

  /** Whether the nodes keep bytes there that are on their way to a folder with any mode. */
  public static boolean isWorkingPath(String path) {
    String folder = path + "/";
    return folder.startsWith(JOBS_FOLDER + "/") || folder.startsWith(UPLOADS_FOLDER + "/");
  }

  private boolean isReserved(String path) {
    return (isWorkingPath(path) || path.startsWith(BACKUP)) && !user.isAdmin();
  }

  @Override
  public GfsException denial(Use use, String path) {
    if (!user.isKnown()) {
      return new GfsException(Refusal.NOT_YET, path, "this node lacks the list of users");
    } else if (use == Use.ADMINISTER) {
      return GfsException.ofDenial(path, "permission denied: this needs an administrator");
    }
    boolean writes = use != Use.SEE && use != Use.READ;
    List<String> folders =
        user.rightsTo(SYSTEM).stream()
            .filter(right -> right.write() || !writes)
            .map(Right::folder)
            .distinct()
            .toList();
    String only =
        folders.isEmpty() || folders.contains(Right.ROOT)
            ? ""
            : ", only " + String.join(", ", folders);
    return GfsException.ofDenial(
        path,
        "permission denied: %s may not %s %s%s"
            .formatted(user.name(), writes ? "write" : "read", path, only));
  }
}
