import com.typesafe.config.ConfigFactory;
import dev.troupe.cluster.ClusterRaft;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.raft.StateMachineSimulation;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftEffect;
import dev.troupe.raft.typed.RaftRef;
import dev.troupe.raft.typed.RaftRequest;
import dev.troupe.testkit.real.RealCluster;
import dev.troupe.tx.ShardedEntities;
import dev.troupe.tx.TxNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/** An application's tests with the three kits. */
final class Kit {
  record Pick(int seat) implements RaftRequest<String>, App.Json {}

  static final RaftBehavior<String> ANY =
      RaftBehavior.of("any", "").onCommand(Pick.class, (old, it) ->
          RaftEffect.of(Set.copyOf(List.of("a", "b", "c" + it.seat())).iterator().next(), old));

  public static void main(String[] args) throws Exception {
    quietRun();
    String started = "start";
    try {
      onlyTheReplicatedJournal();
    } catch (RuntimeException e) {
      started = "fail: " + e;
    }
    App.judge(started.equals("start"), "nodes with troupe-replicated " + started);
    String found = "passes";
    try {
      StateMachineSimulation.of(ANY, random -> new Pick(random.nextInt(9)))
          .withConfig(App.BINDINGS)
          .check(1);
    } catch (AssertionError | RuntimeException e) {
      found = e.getMessage();
    }
    App.judge(found.contains("JVM"), "any element of a set: " + found.lines().limit(2).toList());
    App.halt();
  }

  private static void quietRun() throws Exception {
    Path log = Path.of("app.log");
    int before = Files.exists(log) ? Files.readAllLines(log).size() : 0;
    List<RaftRef> refs = new CopyOnWriteArrayList<>();
    try (TroupeCluster cluster =
        TroupeCluster.ofVoters(3)
            .config(App.BINDINGS)
            .with(TxNode::get)
            .with(system -> ShardedEntities.<Long, Long>init(system, "sum", id -> 0L, Long::sum))
            .with(system -> refs.add(ClusterRaft.get(system).init(ANY)))
            .start()) {
      App.await(refs.get(0).ask(new Pick(1), App.LIMIT));
      cluster.crash("n3");
      cluster.restart("n3");
      App.await(refs.get(3).ask(new Pick(2), App.LIMIT));
    }
    List<String> lines = Files.readAllLines(log).stream().skip(before).toList();
    App.judge(
        lines.stream().noneMatch(it -> it.startsWith("ERROR") || it.contains("outbound connection")),
        "a passing run logs %d errors and %d warnings".formatted(
            lines.stream().filter(it -> it.startsWith("ERROR")).count(),
            lines.stream().filter(it -> it.startsWith("WARN")).count()));
  }

  private static void onlyTheReplicatedJournal() throws Exception {
    List<String> names = List.of("n1", "n2", "n3");
    StringBuilder members = new StringBuilder();
    try (RealCluster cluster =
        RealCluster.of(Path.of("replicated"), names.toArray(String[]::new))
            .config("include \"troupe-replicated\"")
            .configOfNode(node -> ConfigFactory.parseString(members.toString()))
            .prepare()) {
      names.forEach(name -> members.append(
          "troupe.replicated.members.%s = \"%s\"\n".formatted(name, cluster.node(name).address())));
      names.forEach(cluster::start);
      cluster.awaitAllUp(App.LIMIT);
    }
  }
}
