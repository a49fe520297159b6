package dev.troupe.gfs.master.chunks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.protocol.ReplicaReport;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The master's compact tables tell the same as plain maps and sets. */
class ReplicaTableTest {
  private static final long[] NEAR = {-300, 7L << 32, Long.MAX_VALUE - 700};

  private final ReplicaTable table = new ReplicaTable();
  private final List<Server> servers = new ArrayList<>();
  private final List<TreeMap<Long, ReplicaReport>> expected = new ArrayList<>();

  private static long handle(Random random) {
    return NEAR[random.nextInt(NEAR.length)] + random.nextInt(600);
  }

  private Server server(int index) {
    Server server = new Server(new Address("s" + index, "", 0, ""), 1, "", table);
    server.registered = true;
    return server;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void replicasComeAndGoAndServersAreDropped(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 8; i++) {
      servers.add(server(i));
      expected.add(new TreeMap<>());
    }
    TreeSet<Long> dropped = new TreeSet<>();
    TreeSet<Long> found = new TreeSet<>();
    for (int step = 0; step < 30_000; step++) {
      int index = random.nextInt(servers.size());
      if (random.nextInt(3_000) == 0) {
        servers.get(index).drop();
        servers.set(index, server(index));
        dropped.addAll(expected.set(index, new TreeMap<>()).keySet());
      } else if (random.nextInt(100) == 0) {
        table.purge(2, found::add);
      } else {
        change(random, index);
      }
    }
    table.purge(100, found::add);
    table.purge(100, found::add);
    assertThat(found).isNotEmpty().isEqualTo(dropped);
    compare();
  }

  private void change(Random random, int index) {
    long handle = handle(random);
    if (random.nextInt(3) == 0) {
      servers.get(index).forget(handle);
      expected.get(index).remove(handle);
      return;
    }
    long version = (long) random.nextInt(3) << 31;
    boolean torn = random.nextInt(5) == 0;
    long length = torn ? random.nextInt(1_000) : GfsSettings.MOST_CHUNK;
    ReplicaReport told = new ReplicaReport(handle, version, length, torn);
    servers.get(index).keep(told);
    expected.get(index).merge(handle, told, (old, now) -> version < old.version() ? old : now);
  }

  private void compare() {
    TreeMap<Long, List<Server>> holders = new TreeMap<>();
    for (int i = 0; i < servers.size(); i++) {
      Server server = servers.get(i);
      assertThat(server.replicas()).isEqualTo(expected.get(i).size());
      for (ReplicaReport replica : expected.get(i).values()) {
        assertThat(server.replica(replica.handle())).isEqualTo(replica);
        holders.computeIfAbsent(replica.handle(), none -> new ArrayList<>()).add(server);
      }
    }
    holders.forEach((handle, all) -> assertThat(table.holders(handle, 0)).isEqualTo(all));
    List<Long> walked = new ArrayList<>(table.handlesAfter(Long.MIN_VALUE, 100));
    walked.addAll(table.handlesAfter(walked.get(99), 10_000));
    assertThat(walked).isEqualTo(List.copyOf(holders.keySet()));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void aSetOfHandlesGoesRoundInOrder(long seed) {
    Random random = new Random(seed);
    HandleSet set = new HandleSet();
    TreeSet<Long> plain = new TreeSet<>();
    long last = Long.MIN_VALUE;
    for (int step = 0; step < 5_000; step++) {
      long handle = handle(random);
      HandleSet one = new HandleSet();
      one.add(handle);
      set.addAll(one);
      plain.add(handle);
      last = plain.higher(last) == null ? plain.first() : plain.higher(last);
      assertThat(set.next()).isEqualTo(last);
      handle = handle(random);
      set.remove(handle);
      plain.remove(handle);
      assertThat(set.size()).isEqualTo(plain.size());
      assertThat(set.isAtEnd()).isEqualTo(plain.higher(last) == null);
    }
  }
}
