package dev.troupe.app.ops.client;

import java.io.IOException;

/** A node's HTTP port has turned the command's account away. */
public final class AccountRefused extends IOException {
  /** The header of a refusal that gives the cause. */
  public static final String HEADER = "Troupe-Account";

  private static final long serialVersionUID = 1;

  AccountRefused(String address, String why) {
    super(
        "the node at %s turns this account away: %s. If its cluster has users, %s"
            .formatted(address, why, CommandUser.HINT));
  }
}
