package dev.troupe.gfs.rights;

import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.net.users.Login;
import java.util.Optional;

/** Decides what somebody may do with a path, by the rights that hold at the moment. */
public interface PathRights {

  /** The ways to use a path. */
  enum Use {
    /** Learning whether it is there. */
    SEE,
    READ,
    MAKE_FOLDER,
    WRITE,
    DELETE,
    /** Moving replicas between the nodes, and setting quotas. */
    ADMINISTER
  }

  Login user();

  /** The path is valid, and has no slash at its end. */
  boolean allows(Use use, String path);

  /** The failure for a use that is not allowed. */
  GfsException denial(Use use, String path);

  /** Empty if the use is allowed. The path may be any text. */
  default Optional<GfsException> refusal(Use use, String path) {
    String normal = NamespacePathRules.normal(path);
    return NamespacePathRules.problem(normal)
        .map(problem -> new GfsException(Refusal.BAD_REQUEST, path, problem))
        .or(() -> allows(use, normal) ? Optional.empty() : Optional.of(denial(use, normal)));
  }
}
