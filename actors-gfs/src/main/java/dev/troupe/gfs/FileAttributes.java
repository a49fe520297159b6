package dev.troupe.gfs;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;

/**
 * The owner and mode of a file or folder, which hold for the cluster's users, and what else Hadoop
 * expects. A client at the data port is not held to them.
 *
 * @param owner empty if none was set
 * @param group empty if none was set
 * @param permission the bits of Unix, up to {@code 01777}; -1 if none were set
 * @param accessedMillis as it was set, or 0; reading does not change it
 */
@Growing
public record FileAttributes(String owner, String group, int permission, long accessedMillis)
    implements KryoMessage {

  /** Those of a new file or folder. */
  public static final FileAttributes NONE = new FileAttributes("", "", -1, 0);
}
