package dev.troupe.raft.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.redis.resp.RespCommand;
import dev.troupe.raft.redis.sentinel.SentinelView;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * SENTINEL, ROLE, and the commands of the Sentinel port. That port is one of its own because tools
 * take a server that answers SENTINEL for one without data.
 */
final class SentinelCommands {
  private static final Set<String> SERVED =
      Set.of(
          ("sentinel role info ping echo auth hello client command quit reset"
                  + " subscribe unsubscribe psubscribe punsubscribe")
              .split(" "));

  private static final byte[] NULL_ARRAY = "*-1\r\n".getBytes(ISO_8859_1);

  private static final byte[] HELP =
      Resp.array(
          Stream.of(
                  "SENTINEL MASTERS | MYID | HELP",
                  "SENTINEL GET-MASTER-ADDR-BY-NAME | MASTER | SENTINELS | REPLICAS | CKQUORUM <master-name>")
              .map(Resp::simple)
              .toList());

  private SentinelCommands() {}

  /** Refuses what belongs to the other port, and names that. */
  static void admit(RedisConnection connection, CommandSpec spec) throws CommandException {
    if (connection.client().atSentinelPort && !SERVED.contains(spec.name())) {
      throw new CommandException(
          "ERR unknown command '%s' at the Sentinel port; the Redis port is %s"
              .formatted(spec.name(), connection.front().port));
    }
  }

  static void role(RedisConnection connection, RespCommand c) {
    connection.reply(role(connection));
  }

  /** Each node takes each command, so each is a master. */
  static byte[] role(RedisConnection connection) {
    Front front = connection.front();
    if (connection.client().atSentinelPort) {
      byte[] masters = Resp.array(List.of(Resp.bulk(front.sentinel.masterName())));
      return Resp.array(List.of(Resp.bulk("sentinel"), masters));
    }
    long offset = front.status().map(RaftStatus::applied).orElse(0L);
    return Resp.array(List.of(Resp.bulk("master"), Resp.integer(offset), Resp.EMPTY_ARRAY));
  }

  static void info(RedisConnection connection, RespCommand c) {
    Front front = connection.front();
    InfoReply info = new InfoReply(front, front.sentinelPort, c);
    answer(connection, view -> info.ofSentinel(view.info()));
  }

  static void sentinel(RedisConnection connection, RespCommand c) throws CommandException {
    if (!connection.client().atSentinelPort) {
      int port = connection.front().sentinelPort;
      throw new CommandException(
          CommandTable.unknown(c) + (port == 0 ? "" : "- the Sentinel port is " + port));
    }
    String what = c.excerpt(1).toLowerCase(Locale.ROOT);
    Function<SentinelView, byte[]> reply = replyTo(what, c);
    boolean namesMaster = !Set.of("masters", "myid", "help").contains(what);
    String name = connection.front().sentinel.masterName();
    if (c.count() != (namesMaster ? 3 : 2)) {
      throw CommandException.arity("sentinel|" + what);
    } else if (!namesMaster || c.text(2).equals(name)) {
      answer(connection, reply);
    } else if (what.equals("get-master-addr-by-name")) {
      connection.reply(connection.client().isResp2() ? NULL_ARRAY : Resp.NULL);
    } else {
      throw new CommandException("ERR No such master with that name");
    }
  }

  private static Function<SentinelView, byte[]> replyTo(String what, RespCommand c)
      throws CommandException {
    return switch (what) {
      case "get-master-addr-by-name" -> SentinelView::masterAddress;
      case "master" -> SentinelView::master;
      case "masters" -> view -> Resp.array(List.of(view.master()));
      case "replicas", "slaves" -> view -> Resp.EMPTY_ARRAY;
      case "sentinels" -> SentinelView::sentinels;
      case "ckquorum" -> SentinelView::checkQuorum;
      case "myid" -> SentinelView::ownId;
      case "help" -> view -> HELP;
      case "failover", "monitor", "remove", "reset", "set", "config", "flushconfig" ->
          throw new CommandException(
              "UNSUPPORTED the master is Raft's leader; `troupe members transfer` moves it");
      default -> throw CommandException.subcommand(c, "SENTINEL");
    };
  }

  /** An error would end the search of some clients; a closed connection sends all to the next. */
  private static void answer(RedisConnection connection, Function<SentinelView, byte[]> reply) {
    connection
        .hubCommands()
        .await(
            () -> {
              CompletableFuture<byte[]> answer = new CompletableFuture<>();
              connection
                  .front()
                  .sentinel
                  .view(
                      view -> {
                        if (view.isEmpty()) {
                          connection.shutDown();
                        }
                        answer.complete(view.map(reply).orElse(null));
                      });
              return answer;
            });
  }
}
