package dev.troupe.gfs;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.users.Login;
import org.apache.pekko.annotation.InternalApi;

/**
 * The user for whom a node asks the master.
 *
 * @param user the id that owns what the request makes; empty for nobody
 * @param checked whether the master holds the request to the owners and modes of files
 * @param permission the mode of the file or folder that the request makes; -1 for none
 */
@InternalApi
@Growing
public record Requester(String user, boolean checked, int permission) implements KryoMessage {

  /** A program with a node's own rights. */
  public static final Requester NONE = new Requester("", false, -1);

  /** An administrator passes all modes, and makes folders that their users can take. */
  public static Requester of(Login user) {
    return user.isAdmin() ? NONE : new Requester(user.id(), true, -1);
  }

  public Requester making(int mode) {
    return new Requester(user, checked, mode);
  }
}
