package dev.troupe.zookeeper.port;

import java.net.InetAddress;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.annotation.InternalApi;

/** Answers a connection that begins with four letters, such as "ruok", in place of a handshake. */
@InternalApi
@FunctionalInterface
public interface FourLetterWords {
  /** The text to send before the connection ends. It must not block. */
  CompletionStage<String> answer(String word, InetAddress client);
}
