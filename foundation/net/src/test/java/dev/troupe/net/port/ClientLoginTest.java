package dev.troupe.net.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Users;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Checks a connection's place in its user's share of a port. */
class ClientLoginTest {
  private static final User ANN = User.of("ann", "a", Right.parse("store", true));

  private final Users users = new Users();
  private final ConnectionLimit limit = new ConnectionLimit("max-connections", 4);
  private final List<EmbeddedChannel> channels = new ArrayList<>();

  private ClientLogin connect() {
    users.update(List.of(ANN));
    EmbeddedChannel channel = new EmbeddedChannel();
    channel.freezeTime();
    channel.attr(ClientPort.LIMIT).set(limit);
    channels.add(channel);
    assertThat(limit.enter()).isTrue();
    return new ClientLogin(users, "store", Optional.empty(), channel);
  }

  @Test
  void aLoginBeyondTheShareGivesNoRightsUntilAPlaceIsFree() {
    List<ClientLogin> all = List.of(connect(), connect(), connect());
    all.forEach(login -> login.byToken("a"));
    all.get(0).byToken("a");
    assertThat(all).map(ClientLogin::mayRead).containsExactly(true, true, false);
    assertThat(all.get(2).overShare()).isPresent();

    all.get(0).disconnect();
    all.get(2).byToken("a");
    assertThat(all.get(2).overShare()).isEmpty();
    all.get(1).logOut();
    assertThat(limit.shares().of(all.get(2).user())).isEqualTo(1);
  }

  @Test
  void onlyACrowdedPortDropsThoseWhoDoNotLogIn() {
    connect();
    passTenSeconds();
    assertThat(channels).map(EmbeddedChannel::isOpen).containsExactly(true);
    connect().byToken("a");
    connect().byToken("a");
    passTenSeconds();
    assertThat(channels).map(EmbeddedChannel::isOpen).containsExactly(false, true, true);
  }

  private void passTenSeconds() {
    for (EmbeddedChannel channel : channels) {
      channel.advanceTimeBy(10, TimeUnit.SECONDS);
      channel.runPendingTasks();
    }
  }
}
