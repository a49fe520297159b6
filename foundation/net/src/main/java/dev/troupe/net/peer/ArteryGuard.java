package dev.troupe.net.peer;

import com.typesafe.config.Config;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageQueue;
import org.apache.pekko.dispatch.UnboundedMailbox;
import org.apache.pekko.io.Inet;
import org.apache.pekko.io.Tcp;
import scala.Option;
import scala.collection.immutable.Iterable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Keeps Pekko's remoting on loopback, without TLS, to the {@link AllowedAccounts}. Artery has no
 * hook for its sockets, so this is the mailbox of Pekko's TCP manager, and adds a socket option to
 * Artery's requests. No message of a connection passes it. Made by Pekko, by name.
 */
final class ArteryGuard implements MailboxType {
  private static final String PORT = "cluster";

  private final Config config;
  private final boolean plainRemoting;

  ArteryGuard(ActorSystem.Settings settings, Config own) {
    config = settings.config();
    plainRemoting =
        !settings.ProviderClass().endsWith(".LocalActorRefProvider")
            && config.getBoolean("pekko.remote.artery.enabled")
            && config.getString("pekko.remote.artery.transport").equalsIgnoreCase("tcp");
  }

  @Override
  public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
    return plainRemoting
        ? new Requests(AllowedAccounts.of(config))
        : new UnboundedMailbox.MessageQueue();
  }

  @SuppressWarnings("serial") // no mailbox is serialized
  private static final class Requests extends UnboundedMailbox.MessageQueue {
    private final AllowedAccounts accounts;

    /** The parent of all of Artery's stream stages, which the application's do not share. */
    private ActorPath artery;

    private boolean onLoopback;

    Requests(AllowedAccounts accounts) {
      this.accounts = accounts;
    }

    @Override
    public void enqueue(ActorRef receiver, Envelope request) {
      super.enqueue(
          receiver, request.copy(guarded(request.message(), request.sender()), request.sender()));
    }

    private synchronized Object guarded(Object request, ActorRef sender) {
      // Artery binds while the system is being made, before any extension or actor could.
      if (request instanceof Tcp.Bind bind && artery == null) {
        artery = bind.handler().path().parent();
        InetAddress host = bind.localAddress().getAddress();
        onLoopback = host != null && host.isLoopbackAddress();
        if (onLoopback) {
          var options = with(bind.options(), this::checkClient);
          return bind.copy(
              bind.handler(), bind.localAddress(), bind.backlog(), options, bind.pullMode());
        }
      } else if (request instanceof Tcp.Connect call
          && onLoopback
          && sender.path().parent().equals(artery)) {
        var options = with(call.options(), this::checkServer);
        return call.copy(
            call.remoteAddress(), call.localAddress(), options, call.timeout(), call.pullMode());
      }
      return request;
    }

    /**
     * Artery sees a connection that ends before its first byte. After an exception it would wait
     * for that connection for ever, and accept no other.
     */
    private void checkClient(Socket socket) {
      if (!accounts.admits(socket.getLocalSocketAddress(), socket.getRemoteSocketAddress(), PORT)) {
        try {
          socket.shutdownInput();
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }

    private void checkServer(Socket socket) {
      if (!accounts.trusts(socket.getLocalSocketAddress(), socket.getRemoteSocketAddress(), PORT)) {
        throw new IllegalStateException("no account that this process trusts has that port");
      }
    }
  }

  private static Iterable<Inet.SocketOption> with(
      Iterable<Inet.SocketOption> options, Consumer<Socket> check) {
    List<Inet.SocketOption> all = new ArrayList<>(CollectionConverters.asJavaCollection(options));
    all.add(
        new Inet.AbstractSocketOption() {
          @Override
          public void afterConnect(Socket socket) {
            check.accept(socket);
          }
        });
    return CollectionConverters.asScala(all).toList();
  }
}
