package dev.troupe.vmft;

import dev.troupe.kryo.KryoMessage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How a guest is to run. Begin with {@link #of}.
 *
 * @param name up to 64 letters, digits, '.', '-' and '_', of which the first is a letter or digit
 * @param port where each node's gateway listens, plus that node's offset; 0 for any free port
 * @param arguments those after the program's name
 * @param environment each as {@code NAME=VALUE}
 * @param hasBackup without one, the guest is lost with its node
 */
public record GuestSpec(
    String name, int port, List<String> arguments, List<String> environment, boolean hasBackup)
    implements KryoMessage {
  private static final int MAX_CHARACTERS = 8192;

  /**
   * Checks the values.
   *
   * @throws IllegalArgumentException if one is wrong; names it
   */
  public GuestSpec {
    arguments = List.copyOf(arguments);
    environment = List.copyOf(environment);
    List<String> texts = Stream.concat(arguments.stream(), environment.stream()).toList();
    require(
        name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,63}"),
        "a guest's name has up to 64 letters, digits, '.', '-' and '_', and begins with a letter or digit");
    require(port >= 0 && port <= 65_535, "a port is from 0 to 65535");
    require(
        environment.stream().allMatch(variable -> variable.indexOf('=') > 0),
        "a variable of the environment is given as NAME=VALUE");
    require(
        texts.stream().noneMatch(text -> text.contains("\0")),
        "arguments and environment cannot contain the character NUL");
    require(
        texts.stream().mapToLong(text -> text.length() + 1L).sum() <= MAX_CHARACTERS,
        "arguments and environment may have " + MAX_CHARACTERS + " characters together");
  }

  private static void require(boolean holds, String rule) {
    if (!holds) {
      throw new IllegalArgumentException(rule);
    }
  }

  /** With a backup, and without arguments or environment. */
  public static GuestSpec of(String name, int port) {
    return new GuestSpec(name, port, List.of(), List.of(), true);
  }

  /** With these arguments. */
  public GuestSpec withArguments(List<String> others) {
    return new GuestSpec(name, port, others, environment, hasBackup);
  }

  /** With this environment. */
  public GuestSpec withEnvironment(Map<String, String> variables) {
    List<String> sorted =
        new TreeMap<>(variables)
            .entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList();
    return new GuestSpec(name, port, arguments, sorted, hasBackup);
  }

  /** On one node only, except during a move. */
  public GuestSpec withoutBackup() {
    return new GuestSpec(name, port, arguments, environment, false);
  }
}
