package dev.troupe.craq.memcached;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.craq.CraqNode;
import dev.troupe.craq.Key;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** libmemcached's suite and three client libraries, as Debian has them, on chains of three. */
@Tag("slow")
@Tag("client")
@Tag("cluster")
@Tag("processes")
class OutsideClientsTest {
  private static TroupeCluster cluster;
  private static MemcachedPort port;
  private static Programs programs;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    programs = new Programs(folder);
    cluster =
        TroupeCluster.ofVoters(3)
            .config("troupe.craq.call-timeout = 60s")
            .with(CraqNode::get)
            .start();
    port = MemcachedPort.bind(cluster.system("n2"), 0);
    CraqNode node = cluster.on("n2", CraqNode::get);
    node.client().delete(Key.of("ready")).toCompletableFuture().get(60, TimeUnit.SECONDS);
  }

  @AfterAll
  static void stop() {
    if (port != null) {
      port.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void memccapablePassesAllItsTests() throws Exception {
    programs.require("/usr/bin/memccapable", "-?");
    String out =
        programs.run("/usr/bin/memccapable", "-h", "127.0.0.1", "-p", "" + port.port(), "-t", "60");

    assertThat(out.lines().filter(line -> line.endsWith("[pass]"))).as(out).hasSize(54);
  }

  @Test
  void pymemcacheSpeaksText() throws Exception {
    programs.require("/usr/bin/python3", "-c", "import pymemcache");
    String script =
        """
        import sys
        from pymemcache.client.base import Client
        c = Client(("127.0.0.1", int(sys.argv[1])))
        c.set_many({"py%d" % i: str(i) for i in range(50)})
        print(len(c.get_many(["py%d" % i for i in range(600)])), c.incr("py41", 1))
        value, token = c.gets("py1")
        print(c.cas("py1", "a", token), c.cas("py1", "b", token), c.add("py1", "c", noreply=False))
        c.set("py2", "x" * 1000000)
        c.touch("py3", -1)
        print(len(c.get("py2")), c.get("py3"), c.stats()[b"evictions"])
        """;

    assertThat(programs.run("/usr/bin/python3", "-c", script, "" + port.port()))
        .isEqualTo("50 42\nTrue False False\n1000000 None 0\n");
  }

  @Test
  void phpSpeaksTextAndBinary() throws Exception {
    programs.require("/usr/bin/php", "-r", "new Memcached();");
    String script =
        """
        foreach ([false, true] as $binary) {
          $c = new Memcached();
          $c->setOption(Memcached::OPT_BINARY_PROTOCOL, $binary);
          $c->setOption(Memcached::OPT_POLL_TIMEOUT, 60000);
          $c->addServer("127.0.0.1", (int) $argv[1]);
          $c->setMulti(["php1" => ["a" => 1], "php2" => 41], 3600);
          $token = $c->get("php1", null, Memcached::GET_EXTENDED)["cas"];
          echo json_encode([$c->increment("php2"), $c->getMulti(["php1", "php3"]),
            $c->cas($token, "php1", "b"), $c->cas($token, "php1", "c"), $c->touch("php1", 60),
            $c->delete("php1"), $c->get("php1"), count($c->getStats())]);
        }
        """;

    assertThat(programs.run("/usr/bin/php", "-r", script, "" + port.port()))
        .isEqualTo("[42,{\"php1\":{\"a\":1}},true,false,true,true,false,1]".repeat(2));
  }

  @Test
  void dalliSpeaksBinary() throws Exception {
    programs.require("/usr/bin/ruby", "-e", "require 'dalli'");
    String script =
        """
        require 'dalli'
        require 'json'
        c = Dalli::Client.new("127.0.0.1:#{ARGV[0]}", socket_timeout: 60)
        c.multi { 20.times { |i| c.set("rb#{i}", [i]) } }
        c.cas('rb1') { |old| old + [2] }
        print [c.get_multi((0..110).map { |i| "rb#{i}" }).size, c.get('rb1'),
          c.incr('rbn', 1, 0, 41), c.incr('rbn'), c.incr('none'), c.add('rb1', 0),
          c.touch('rb2', 60), c.gat('rb2', 60), c.stats.values[0]['evictions']].to_json
        """;

    assertThat(programs.run("/usr/bin/ruby", "-W0", "-e", script, "" + port.port()))
        .isEqualTo("[20,[1,2],41,42,null,false,true,[2],\"0\"]");
  }
}
