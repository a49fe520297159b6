package dev.troupe.raft.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Glob;
import dev.troupe.raft.kv.KvParts;
import dev.troupe.raft.kv.Limits;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.command.Invocation;
import dev.troupe.raft.redis.feed.Topic;
import dev.troupe.raft.redis.feed.Topics;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** SUBSCRIBE, its relatives, and PUBSUB, which tells of this node's subscribers. */
final class Subscriptions {
  private static final Set<String> WHILE_LISTENING =
      Set.of("subscribe", "unsubscribe", "psubscribe", "punsubscribe", "ping", "quit", "reset");

  private Subscriptions() {}

  /** RESP2 cannot tell replies from messages, so a subscriber gets few commands. */
  static boolean isOnlyListening(ClientState client) {
    return client.isSubscribed() && client.isResp2();
  }

  static void admit(ClientState client, CommandSpec spec) throws CommandException {
    if (isOnlyListening(client) && !WHILE_LISTENING.contains(spec.name())) {
      throw new CommandException(
          "ERR Can't execute '"
              + spec.name()
              + "': only (P)SUBSCRIBE / (P)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context");
    }
  }

  static void ping(RedisConnection connection, RespCommand c) throws CommandException {
    byte[] echo = c.count() == 1 ? Resp.bulk("") : ConnectionCommands.ping(c);
    connection.reply(Resp.array(List.of(Resp.bulk("pong"), echo)));
  }

  static void subscribe(RedisConnection connection, RespCommand c) throws CommandException {
    Limits.keys(c, connection.front().limits);
    connection.hubCommands().subscribe(named(c, 1, c.is(0, "psubscribe")));
  }

  static void unsubscribe(RedisConnection connection, RespCommand c) {
    boolean patterns = c.is(0, "punsubscribe");
    String what = patterns ? "punsubscribe" : "unsubscribe";
    List<Topic> named =
        c.count() > 1 ? named(c, 1, patterns) : List.copyOf(connection.client().topics(patterns));
    if (named.isEmpty()) {
      confirm(connection, what, null);
    }
    for (Topic topic : named) {
      connection.hubCommands().unsubscribe(topic);
      confirm(connection, what, topic);
    }
  }

  private static List<Topic> named(RespCommand c, int from, boolean patterns) {
    return IntStream.range(from, c.count())
        .mapToObj(i -> new Topic(new String(c.bytes(i), ISO_8859_1), patterns))
        .toList();
  }

  /** The topic is null where there was none to end. */
  static void confirm(RedisConnection connection, String what, Topic topic) {
    ClientState client = connection.client();
    List<byte[]> words =
        List.of(
            Resp.bulk(what),
            topic == null ? Resp.NULL : Resp.bulk(topic.bytes()),
            Resp.integer((long) client.channels.size() + client.patterns.size()));
    connection.push(client.isResp2() ? Resp.array(words) : Resp.push(words));
  }

  static void describe(RedisConnection connection, RespCommand c) throws CommandException {
    Topics topics = connection.front().topics();
    if (c.is(1, "numpat") && c.count() == 2) {
      connection.reply(Resp.integer(topics.patterns()));
    } else if (c.is(1, "numsub")) {
      connection.reply(
          Resp.array(
              named(c, 2, false).stream()
                  .flatMap(
                      topic ->
                          Stream.of(
                              Resp.bulk(topic.bytes()), Resp.integer(topics.subscribers(topic))))
                  .toList()));
    } else if (c.is(1, "channels") && c.count() <= 3) {
      Glob glob = new Glob(c.count() == 3 ? c.bytes(2) : new byte[] {'*'});
      connection.reply(
          Resp.array(
              topics.channels().stream()
                  .map(Topic::bytes)
                  .filter(glob::matches)
                  .map(Resp::bulk)
                  .toList()));
    } else {
      throw CommandException.subcommand(c, "PUBSUB");
    }
  }

  /** PUBLISH answers with the receivers at its own node, as in Redis Cluster. */
  static byte[] withReceivers(Front front, byte[] publish) {
    Invocation command = KvParts.invocation(publish).orElseThrow();
    return command.withExtra(front.topics().receivers(command.words().get(1))).encode();
  }
}
