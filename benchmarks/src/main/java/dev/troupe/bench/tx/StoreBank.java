package dev.troupe.bench.tx;

import dev.troupe.bench.launch.TroupeNodes;
import dev.troupe.raft.kv.Slots;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol.Command;

/**
 * The store. With three groups the first and the last quarter of the slots are in different ones.
 */
final class StoreBank implements Bank {
  private static final int LIMIT_MILLIS = 20_000;
  private static final List<List<String>> SIDES = List.of(keysOfQuarter(0), keysOfQuarter(3));

  private final TroupeNodes nodes;
  private final List<Integer> ports = new ArrayList<>();

  StoreBank(TroupeNodes nodes) throws IOException, InterruptedException {
    this.nodes = nodes;
    nodes.status().path("nodes").forEach(node -> ports.add(node.at("/ports/redis").asInt()));
  }

  private static List<String> keysOfQuarter(int quarter) {
    return IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> "account:" + i)
        .filter(
            key -> 4 * Slots.of(key.getBytes(StandardCharsets.US_ASCII)) / Slots.COUNT == quarter)
        .limit(ACCOUNTS)
        .toList();
  }

  private Connection connect(int number) {
    return new Connection(
        new HostAndPort("127.0.0.1", ports.get(number % ports.size())),
        DefaultJedisClientConfig.builder().resp2().timeoutMillis(LIMIT_MILLIS).build());
  }

  @Override
  public Teller teller(int number) {
    Connection connection = connect(number);
    return new Teller() {
      @Override
      public void transfer(int from, int to) throws IOException {
        connection.sendCommand(Command.MULTI);
        connection.sendCommand(Command.DECR, SIDES.get(0).get(from));
        connection.sendCommand(Command.INCR, SIDES.get(1).get(to));
        connection.sendCommand(Command.EXEC);
        Object reply = connection.getMany(4).get(3);
        if (!(reply instanceof List)) {
          throw new IOException("EXEC has failed: " + reply);
        }
      }

      @Override
      public void close() {
        connection.close();
      }
    };
  }

  @Override
  public long total(int side) {
    try (Connection connection = connect(0)) {
      connection.sendCommand(Command.MGET, SIDES.get(side).toArray(String[]::new));
      return connection.getMultiBulkReply().stream()
          .filter(Objects::nonNull)
          .mapToLong(Long::parseLong)
          .sum();
    }
  }

  @Override
  public List<ProcessHandle> processes() {
    return nodes.processes();
  }
}
