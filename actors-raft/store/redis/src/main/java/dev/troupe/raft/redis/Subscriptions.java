package dev.troupe.raft.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvParts;
import dev.troupe.raft.kv.Limits;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.command.Invocation;
import dev.troupe.raft.redis.feed.Census;
import dev.troupe.raft.redis.feed.Topic;
import dev.troupe.raft.redis.resp.RespCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** SUBSCRIBE, its relatives, and PUBSUB. */
final class Subscriptions {
  private static final Set<String> WHILE_LISTENING =
      Set.of("subscribe", "unsubscribe", "psubscribe", "punsubscribe", "ping", "quit", "reset");

  private static final byte[] NOT_COUNTED =
      Resp.error("TRYAGAIN a node has not told its subscribers in time");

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
    connection.subscriber().subscribe(named(c, 1, c.is(0, "psubscribe")));
  }

  static void unsubscribe(RedisConnection connection, RespCommand c) {
    boolean patterns = c.is(0, "punsubscribe");
    String what = patterns ? "punsubscribe" : "unsubscribe";
    List<Topic> named =
        c.count() > 1 ? named(c, 1, patterns) : List.copyOf(connection.client().topics(patterns));
    if (named.isEmpty()) {
      confirm(connection, what, null);
    }
    connection.subscriber().unsubscribe(named, topic -> confirm(connection, what, topic), () -> {});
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

  /** A client of Redis Cluster asks each node, and adds up by itself. */
  static void describe(RedisConnection connection, RespCommand c) throws CommandException {
    String what = c.excerpt(1).toLowerCase(Locale.ROOT);
    if (!(what.equals(Census.NUMSUB)
        || (what.equals(Census.NUMPAT) && c.count() == 2)
        || (what.equals(Census.CHANNELS) && c.count() <= 3))) {
      throw CommandException.subcommand(c, "PUBSUB");
    }
    List<String> question = new ArrayList<>(List.of(what));
    named(c, 2, false).forEach(topic -> question.add(topic.name()));
    if (what.equals(Census.CHANNELS) && c.count() == 2) {
      question.add("*");
    }
    Front front = connection.front();
    Census census = connection.client().isOfCluster() ? Front.NO_PEERS : front.census;
    connection
        .hubCommands()
        .await(
            () ->
                census
                    .askOthers(question)
                    .handle(
                        (others, failure) ->
                            failure == null
                                ? sum(question, front.topics().count(question), others)
                                : NOT_COUNTED));
  }

  private static byte[] sum(
      List<String> question, Map<String, Long> own, List<Map<String, Long>> others) {
    Map<String, Long> all = new TreeMap<>(own);
    others.forEach(its -> its.forEach((name, count) -> all.merge(name, count, Long::sum)));
    Function<String, byte[]> bulk = name -> Resp.bulk(name.getBytes(ISO_8859_1));
    return switch (question.get(0)) {
      case Census.NUMSUB ->
          Resp.array(
              question.stream()
                  .skip(1)
                  .flatMap(name -> Stream.of(bulk.apply(name), Resp.integer(all.get(name))))
                  .toList());
      case Census.CHANNELS -> Resp.array(all.keySet().stream().map(bulk).toList());
      default -> Resp.integer(all.size());
    };
  }

  /** With several groups PUBLISH counts the receivers at its own node, as in Redis Cluster. */
  static byte[] withReceivers(Front front, byte[] publish) {
    Invocation command = KvParts.invocation(publish).orElseThrow();
    return command.withExtra(front.topics().receivers(command.words().get(1))).encode();
  }
}
