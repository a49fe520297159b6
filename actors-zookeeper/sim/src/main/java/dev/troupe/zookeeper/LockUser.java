package dev.troupe.zookeeper;

import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.LockJudge;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Request.CreateMode;
import dev.troupe.zookeeper.protocol.Response;
import java.util.List;

/**
 * One client's use of the lock without herd effect (§2.4), in a container. The fencing token is the
 * czxid of its znode. It gives the lock up with its connection.
 */
final class LockUser implements SimClient.Listener {
  /** From a grant to the moment at which the client no longer relied on it. */
  record Holding(SimClient client, long asked, long granted, long token, long until) {}

  private static final String LOCK = "/lock";

  private final ZooKeeperWorld world;
  private final SimClient client;
  private final List<Holding> holdings;

  private boolean wanted;
  private long asked;
  private Response.Created own;
  private String ahead;
  private long granted;

  LockUser(ZooKeeperWorld world, SimClient client, List<Holding> holdings) {
    this.world = world;
    this.client = client;
    this.holdings = holdings;
  }

  /** Asks for the lock, or releases it. */
  void step() {
    if (granted > 0) {
      client.ask(new Request.Delete(own.path(), -1));
      giveUp();
    } else if (!wanted) {
      wanted = true;
      asked = world.now();
      client.ask(Workload.create(LOCK, "", CreateMode.CONTAINER, -1, false));
      client.ask(
          Workload.create(LOCK + "/l-", client.name, CreateMode.EPHEMERAL_SEQUENTIAL, -1, true),
          this::onQueued);
    }
  }

  private void onQueued(Response response) {
    if (response instanceof Response.Created created) {
      own = created;
      check();
    } else { // the container has gone between the two creates
      giveUp();
    }
  }

  private void check() {
    ahead = null;
    client.ask(new Request.GetChildren(LOCK, false, false), this::onQueue);
  }

  private void onQueue(Response response) {
    if (!wanted) { // it has given up, and is closing its session
      return;
    }
    List<String> queue =
        response instanceof Response.Names names
            ? names.names().stream().map(name -> LOCK + "/" + name).sorted().toList()
            : List.of();
    int place = queue.indexOf(own.path());
    world.require(
        place >= 0, "an ephemeral is there while its client is answered", () -> own.path());
    if (place == 0) {
      granted = world.now();
      world.count(Reached.LOCKS_GRANTED);
    } else if (place > 0) {
      String path = queue.get(place - 1);
      client.ask(
          new Request.GetData(path, true),
          seen -> {
            ahead = path;
            if (seen instanceof Response.Failed) {
              check();
            }
          });
    }
  }

  @Override
  public void onEvent(Response.Event event) {
    if (event.path().equals(ahead)) {
      check();
    }
  }

  /** An earlier connection may have left a znode in the queue. */
  @Override
  public void onConnected() {
    client.ask(
        new Request.GetEphemerals(LOCK),
        response ->
            ((Response.Names) response)
                .names()
                .forEach(path -> client.ask(new Request.Delete(path, -1))));
  }

  @Override
  public void onDisconnected() {
    giveUp();
  }

  void giveUp() {
    if (granted > 0) {
      long until = Math.min(world.now(), client.believedUntil());
      holdings.add(new Holding(client, asked, granted, own.stat().czxid(), until));
    }
    wanted = false;
    ahead = null;
    granted = 0;
  }

  /** Requires one holder at a time, and tokens that rise. */
  static void judge(SimEnsemble ensemble, List<Holding> holdings) {
    History history = new History();
    for (Holding held : holdings) {
      long until = held.until() - ensemble.sessions.allowanceForDrift(held.client().timeout);
      history
          .invoke(held.client().name, LOCK, new LockJudge.Acquire(), held.asked())
          .ok(new LockJudge.Grant(held.token(), until), held.granted());
    }
    LockJudge.violation(history)
        .ifPresent(what -> ensemble.world.sim.found("one holder, and tokens that rise", what));
  }
}
