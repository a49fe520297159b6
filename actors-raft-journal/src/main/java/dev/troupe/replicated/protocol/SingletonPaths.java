package dev.troupe.replicated.protocol;

import dev.troupe.replicated.protocol.GroupMessage.WithToken;
import org.apache.pekko.actor.ActorPath;

/**
 * A singleton lives at {@code /system/replicated-host-NAME/TOKEN}. So the plugins find the token of
 * any persistent actor in or below it, and its behaviour need not know of tokens.
 */
public final class SingletonPaths {
  private static final String HOST = "replicated-host-";

  private SingletonPaths() {}

  public static String host(String singleton) {
    return HOST + checked(singleton);
  }

  public static String proxy(String singleton) {
    return "replicated-proxy-" + checked(singleton);
  }

  private static String checked(String singleton) {
    if (!singleton.matches("[A-Za-z0-9_-]{1,64}")) {
      throw new IllegalArgumentException(
          "a singleton's name has 1 to 64 letters, digits, '-' and '_', unlike '"
              + singleton
              + "'");
    }
    return singleton;
  }

  /** The command with the actor's token, if it has one. */
  public static GroupMessage withToken(ActorPath actor, GroupMessage command) {
    var names = actor.elements().iterator();
    String host = names.next().equals("system") && names.hasNext() ? names.next() : "";
    return host.startsWith(HOST) && names.hasNext()
        ? new WithToken(host.substring(HOST.length()), Long.parseLong(names.next()), command)
        : command;
  }
}
