package dev.troupe.app;

import dev.troupe.app.client.CommandLane;
import dev.troupe.app.client.WithoutManifests;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives all tests, and so their nodes, the class loader of the commands: {@link WithoutManifests}.
 * With a single loader, the library of settings parses the defaults once.
 */
public final class CommandsClassLoader implements BeforeAllCallback, BeforeEachCallback {
  private static final ClassLoader LOADER = ofCommands();

  private static ClassLoader ofCommands() {
    ActorSystem<Void> command = CommandLane.start("gfs");
    try {
      return command.dynamicAccess().classLoader();
    } finally {
      command.terminate();
    }
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    Thread.currentThread().setContextClassLoader(LOADER);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    Thread.currentThread().setContextClassLoader(LOADER);
  }
}
