package dev.troupe.zookeeper.port;

import dev.troupe.net.peer.AllowedAccounts;
import dev.troupe.net.peer.Peers;
import dev.troupe.net.port.ClientLogin;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Decides who gets a four-letter word answered. A word carries no password, so a client that would
 * need one gets only the public words.
 */
record WordGate(
    FourLetterWords words,
    AllowedAccounts accounts,
    List<String> publicWords,
    boolean authRequired) {

  CompletionStage<String> answer(
      String word, Channel client, ClientLogin login, Optional<String> refusal) {
    if (publicWords.contains(word) || (!login.isStranger() && isAllowedAccount(client))) {
      return words.answer(word, true);
    }
    boolean admitted = login.knowsSecret() || !(login.isDemanded() || authRequired);
    // "imok" tells another machine no more than the open port does.
    if (admitted || (word.equals("ruok") && !login.isStranger())) {
      return words.answer(word, false);
    }
    return CompletableFuture.completedFuture(
        refusal.map(why -> why + "\n").orElse(FourLetterWords.notListed(word)));
  }

  private boolean isAllowedAccount(Channel client) {
    return client.localAddress() instanceof InetSocketAddress own
        && client.remoteAddress() instanceof InetSocketAddress other
        && Peers.isWithinMachine(own.getAddress(), other.getAddress())
        && accounts.refusalOfClient(own, other).isEmpty();
  }
}
