package dev.troupe.mapreduce.owner;

import dev.troupe.net.users.Login;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes the owner in a job's id, such as {@code ann__sort-0123456789abcdef}. */
public final class JobOwner {

  /** The system whose writers may run jobs. */
  public static final String SYSTEM = "mapreduce";

  /** The right whose holders' tasks may use the network. */
  public static final String NETWORK = "network";

  private static final String MARK = "__";

  /** A step's id begins with its chain's. No number may turn it into an administrator's. */
  private static final Pattern OWNED =
      Pattern.compile("([a-z][a-z0-9_.-]{0,31})" + MARK + "[a-z0-9-]*-[0-9a-f]{16}(-step-+\\d+)?");

  private JobOwner() {}

  /** The owner's {@link Login#id}; empty for an administrator's job. */
  public static Optional<String> of(String job) {
    if (!job.contains(MARK)) {
      return Optional.empty();
    }
    Matcher id = OWNED.matcher(job);
    return id.matches() ? Optional.of(id.group(1)) : Optional.empty();
  }

  /** The beginning of an owner's ids. */
  public static String prefix(Optional<String> owner) {
    return owner.map(name -> name + MARK).orElse("");
  }

  /** Whether the user may end the job. */
  public static boolean controls(Login user, String job) {
    return user.isAdmin() || (user.mayWrite(SYSTEM) && of(job).equals(Optional.of(user.id())));
  }

  /** The right to read shows everybody's jobs; the right to write alone shows only one's own. */
  public static boolean sees(Login user, String job) {
    return controls(user, job) || user.rightsTo(SYSTEM).stream().anyMatch(right -> !right.write());
  }
}
