package dev.troupe.raft.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * SUBSCRIBE and UNSUBSCRIBE, which StackExchange.Redis needs to connect. The store has no PUBLISH,
 * so no channel ever carries a message.
 */
final class Subscriptions {

  private static final int MOST_CHANNELS = 64;
  private static final int MAX_NAME_BYTES = 256;
  private static final Set<String> WHILE_LISTENING =
      Set.of("subscribe", "unsubscribe", "ping", "quit", "reset");

  private Subscriptions() {}

  /** RESP2 cannot tell replies from messages, so a subscriber gets few commands. */
  static boolean isOnlyListening(ClientState client) {
    return !client.channels.isEmpty() && client.isResp2();
  }

  static void admit(ClientState client, CommandSpec spec) throws CommandException {
    if (isOnlyListening(client) && !WHILE_LISTENING.contains(spec.name())) {
      throw new CommandException(
          "ERR Can't execute '"
              + spec.name()
              + "': only SUBSCRIBE / UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context");
    }
  }

  static void ping(RedisConnection connection, RespCommand c) throws CommandException {
    byte[] echo = c.count() == 1 ? Resp.bulk("") : ConnectionCommands.ping(c);
    connection.reply(Resp.array(List.of(Resp.bulk("pong"), echo)));
  }

  static void subscribe(RedisConnection connection, RespCommand c) throws CommandException {
    Set<String> channels = connection.client().channels;
    List<String> named = named(c);
    if (Stream.concat(channels.stream(), named.stream()).distinct().count() > MOST_CHANNELS
        || named.stream().anyMatch(name -> name.length() > MAX_NAME_BYTES)) {
      throw new CommandException(
          "ERR a connection has at most "
              + MOST_CHANNELS
              + " channels of "
              + MAX_NAME_BYTES
              + " bytes");
    }
    for (String name : named) {
      channels.add(name);
      confirm(connection, "subscribe", Resp.bulk(name.getBytes(ISO_8859_1)));
    }
  }

  static void unsubscribe(RedisConnection connection, RespCommand c) {
    Set<String> channels = connection.client().channels;
    List<String> named = c.count() > 1 ? named(c) : List.copyOf(channels);
    if (named.isEmpty()) {
      confirm(connection, "unsubscribe", Resp.NULL);
    }
    for (String name : named) {
      channels.remove(name);
      confirm(connection, "unsubscribe", Resp.bulk(name.getBytes(ISO_8859_1)));
    }
  }

  private static List<String> named(RespCommand c) {
    return IntStream.range(1, c.count()).mapToObj(i -> new String(c.bytes(i), ISO_8859_1)).toList();
  }

  private static void confirm(RedisConnection connection, String what, byte[] channel) {
    connection.reply(
        Resp.push(
            List.of(Resp.bulk(what), channel, Resp.integer(connection.client().channels.size()))));
  }
}
