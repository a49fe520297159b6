package dev.troupe.app.process;

/** The threads that tidy up at Ctrl-C. */
public final class ShutdownHooks {
  private ShutdownHooks() {}

  /** Removes a hook. False if the JVM is ending, so that the hook runs already. */
  public static boolean callOff(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
      return true;
    } catch (IllegalStateException shuttingDown) {
      return false;
    }
  }
}
