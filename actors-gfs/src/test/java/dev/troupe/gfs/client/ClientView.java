package dev.troupe.gfs.client;

import dev.troupe.gfs.GfsMessage.Refused;

/** Tells tests of the master how a client takes its answers. */
public final class ClientView {

  private ClientView() {}

  public static boolean isFinal(Refused refused) {
    return Rules.isFinal(refused);
  }
}
