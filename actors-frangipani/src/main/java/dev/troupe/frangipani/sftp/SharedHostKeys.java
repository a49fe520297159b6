package dev.troupe.frangipani.sftp;

import java.io.IOException;
import java.util.function.Supplier;

/** How several servers come to show the same host keys, so that one address can stand for all. */
@FunctionalInterface
public interface SharedHostKeys {
  /**
   * Returns the text that the first of the servers has proposed. It holds private keys, so it must
   * be kept and sent as a secret. The call may block, and comes until one has succeeded.
   *
   * @param proposal makes new keys, which takes seconds
   */
  String agreeOn(Supplier<String> proposal) throws IOException;
}
