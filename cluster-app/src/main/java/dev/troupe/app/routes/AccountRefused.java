package dev.troupe.app.routes;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.place.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A node's HTTP port has turned the command's account away. */
public final class AccountRefused extends IOException {
  /** The header of a refusal that gives the cause. */
  public static final String HEADER = "Troupe-Account";

  private static final long serialVersionUID = 1;

  private final boolean meant;

  AccountRefused(Place node, String address, String why) {
    super(
        "the node at %s turns this account away: %s. If its cluster has users, %s"
            .formatted(address, why, CommandUser.HINT));
    Path data = node.data();
    meant = node.name().isEmpty() || !(Files.notExists(data) || Files.isWritable(data));
  }

  /** Ends the command, unless its folder is ours and another cluster merely has the same ports. */
  public void endCommandIfMeant() {
    if (meant) {
      throw CommandFailure.failed(getMessage(), this);
    }
  }
}
