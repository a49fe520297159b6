package dev.troupe.zookeeper.port;

import java.util.concurrent.CompletionStage;
import org.apache.pekko.annotation.InternalApi;

/** Answers a connection that begins with four letters, such as "ruok", in place of a handshake. */
@InternalApi
@FunctionalInterface
public interface FourLetterWords {
  /**
   * The text to send before the connection ends. It must not block.
   *
   * @param trusted whether the client may see paths and sessions past the ACLs, and reset counts
   */
  CompletionStage<String> answer(String word, boolean trusted);

  /** ZooKeeper's refusal, which tools know. */
  static String notListed(String word) {
    return word + " is not executed because it is not in the whitelist.\n";
  }
}
