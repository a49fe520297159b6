package dev.troupe.zookeeper.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.peer.AllowedAccounts;
import dev.troupe.net.port.ClientLogin;
import dev.troupe.net.users.Users;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The words of a client on another machine. */
class WordGateTest {
  private final Users users = new Users();
  private final Channel client =
      new EmbeddedChannel() {
        @Override
        protected SocketAddress localAddress0() {
          return address("198.51.100.1");
        }

        @Override
        protected SocketAddress remoteAddress0() {
          return address("198.51.100.2");
        }
      };
  private final ClientLogin login = new ClientLogin(users, "zookeeper", Optional.empty(), client);

  @Test
  void oneWhoNeedsNoLoginGetsTheSums() {
    assertThat(answer("mntr", false)).isEqualTo("sums");
  }

  @Test
  void oneWhoWouldNeedALoginGetsOnlyRuokAndThePublicWords() {
    assertThat(answer("mntr", true)).contains("not in the whitelist");
    users.update(List.of(), false);
    assertThat(answer("mntr", false)).contains("not in the whitelist");
    assertThat(answer("ruok", false)).isEqualTo("sums");
    assertThat(answer("stat", false)).isEqualTo("all");
  }

  @Test
  void aCertificateIsALogin() {
    login.byOwnSecret();
    assertThat(answer("mntr", true)).isEqualTo("sums");
  }

  private String answer(String word, boolean authRequired) {
    FourLetterWords words =
        (asked, trusted) -> CompletableFuture.completedFuture(trusted ? "all" : "sums");
    return new WordGate(words, AllowedAccounts.ALL, List.of("stat"), authRequired)
        .answer(word, client, login, Optional.empty())
        .toCompletableFuture()
        .join();
  }

  private static InetSocketAddress address(String host) {
    return new InetSocketAddress(NetUtil.createInetAddressFromIpAddressString(host), 7415);
  }
}
