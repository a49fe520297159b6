package dev.troupe.gfs.webhdfs;

import dev.troupe.gfs.Requester;
import dev.troupe.gfs.rights.PathRights;
import dev.troupe.gfs.rights.UserRights;
import dev.troupe.gfs.webhdfs.RemoteException.Kind;
import dev.troupe.net.users.Login;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * An admitted client with its request. GFS has no links, and a request's paths have no {@code ..},
 * so their text tells whether they lie in a user's folder.
 *
 * @param user empty for a client that may do everything
 * @param admitted whether the client would still be let in
 */
record Caller(Request request, Optional<Login> user, BooleanSupplier admitted) {
  private static final String SYSTEM = "gfs";

  /** Only an administrator may act under another name. Files are owned by ids, not by names. */
  static Caller of(Request request, Login user) {
    if (!user.maySee(SYSTEM, "/")) {
      throw Kind.DENIED.because("Permission denied: " + user.name() + " has no right to gfs");
    }
    Request own =
        user.isAdmin() && request.user().isPresent()
            ? request
            : request.without("doas").with(Request.USER, user.id());
    return new Caller(own, Optional.of(user), user::isValid);
  }

  /**
   * A login is always held to the modes, unless it is an administrator's.
   *
   * @param checksNames whether a name that is only claimed is held to them
   */
  Requester requester(boolean checksNames) {
    boolean checked =
        user.map(it -> !it.isAdmin()).orElse(checksNames && request.user().isPresent());
    return new Requester(request.user().orElse(""), checked, -1);
  }

  /** The folder that Hadoop takes for the user's home. */
  String home() {
    String acting = request.user().orElse("gfs");
    return "/user/" + user.filter(it -> it.id().equals(acting)).map(Login::name).orElse(acting);
  }

  /** Checks the request's path, or a further one that it names. */
  void require(String path) {
    if (!may(path)) {
      throw Kind.DENIED.because(
          "Permission denied: %s may not %s %s"
              .formatted(user.orElseThrow().name(), writes() ? "write" : "read", path));
    }
  }

  /** Whether a transfer may go on after a change of the users. */
  boolean mayContinue() {
    return admitted.getAsBoolean() && may(request.path());
  }

  boolean mayWrite(String path) {
    return user.stream().allMatch(it -> new UserRights(it).allows(PathRights.Use.WRITE, path));
  }

  /** The trash of a user who may not write at home is in the folder of the user's right. */
  String trashRoot(String home) {
    String path = request.path() + "/";
    for (int end = 0; end >= 0 && !mayWrite(home); end = path.indexOf('/', end + 1)) {
      if (mayWrite(path.substring(0, end + 1))) {
        return path.substring(0, end) + "/.Trash/" + user.orElseThrow().name();
      }
    }
    return home + "/.Trash";
  }

  private boolean may(String path) {
    if (user.isEmpty() || writes()) {
      return mayWrite(path);
    }
    return switch (request.op()) {
      // Hadoop's client looks at the folders on the way.
      case GETFILESTATUS, GETFILELINKSTATUS -> user.get().maySee(SYSTEM, path);
      default -> new UserRights(user.get()).allows(PathRights.Use.READ, path);
    };
  }

  private boolean writes() {
    return request.op().changes()
        || (request.op() == Op.CHECKACCESS && request.text("fsaction").orElse("").contains("w"));
  }
}
