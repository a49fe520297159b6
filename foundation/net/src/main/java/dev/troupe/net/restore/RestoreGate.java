package dev.troupe.net.restore;

import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Tells a node's ports which systems an unfinished restore has closed. No method blocks. */
public final class RestoreGate {
  public static final String WHY =
      "a restore from a backup has not ended; `troupe status` tells how to go on";

  /** Begins the name under which a run of a restore connects. */
  public static final String PASS = "troupe-restore-";

  private record Closed(Set<String> roles, String pass) {}

  private final Map<String, ChannelGroup> clients = new ConcurrentHashMap<>();
  private volatile Closed closed = new Closed(Set.of(), "");
  private volatile Function<String, CompletionStage<Optional<String>>> keeper =
      mark -> CompletableFuture.completedFuture(Optional.empty());

  public boolean isClosed(String role) {
    return closed.roles().contains(role);
  }

  /** A run that another has replaced stays out, also after that one has ended. */
  public boolean admits(String role, String clientName) {
    Closed now = closed;
    return now.roles().contains(role)
        ? clientName.equals(now.pass())
        : !clientName.startsWith(PASS);
  }

  /** Opens all other systems. */
  public synchronized void close(Set<String> roles, String pass) {
    Set<String> before = closed.roles();
    closed = new Closed(Set.copyOf(roles), pass);
    roles.stream()
        .filter(role -> !before.contains(role))
        .forEach(
            role -> {
              var unused = clientsOf(role).close();
            });
  }

  /** Ends a connection when its system closes, since it may be waiting for a change. */
  public void dropAtClose(String role, Channel client) {
    clientsOf(role).add(client);
  }

  private ChannelGroup clientsOf(String role) {
    return clients.computeIfAbsent(
        role, any -> new DefaultChannelGroup(GlobalEventExecutor.INSTANCE));
  }

  public void setKeeper(Function<String, CompletionStage<Optional<String>>> keeper) {
    this.keeper = keeper;
  }

  /**
   * Offers the cluster the next mark of a restore of the store, or only asks by "".
   *
   * @return the newest mark; empty outside a node, where nobody keeps one
   */
  public CompletionStage<Optional<String>> offer(String mark) {
    return keeper.apply(mark);
  }
}
