package dev.troupe.testkit.real;

import dev.troupe.kryo.LinkConditions;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Cuts, delays and losses on Troupe's own connections. They strike where a message arrives. */
final class LaneFaults implements AutoCloseable {
  /** Stands for the sockets' buffers: a slow link loses what comes beyond so many messages. */
  private static final int MAX_HELD = 10_000;

  private record Link(String from, String to) {}

  private final Map<String, String> nodeOfSender = new ConcurrentHashMap<>();
  private final Set<Link> cuts = ConcurrentHashMap.newKeySet();
  private final Map<Link, SlowLink> slow = new ConcurrentHashMap<>();

  /** For one incarnation of a node, with which the cuts of what it sends begin anew. */
  LinkConditions begin(RealNode node) {
    cuts.removeIf(link -> link.from().equals(node.name()));
    nodeOfSender.put(node.address().toString(), node.name());
    return new LinkConditions(
        sender -> nodeOfSender.put(sender, node.name()),
        (sender, delivery) -> receive(new Link(nodeOfSender.get(sender), node.name()), delivery));
  }

  void cut(String from, String to) {
    cuts.add(new Link(from, to));
  }

  void join(String from, String to) {
    cuts.remove(new Link(from, to));
  }

  /** The link has these delays and losses from now on, as Artery's has. */
  void follow(String from, String to, LinkFaults faults) {
    slow.computeIfAbsent(new Link(from, to), link -> new SlowLink(faults));
  }

  private void receive(Link link, Runnable delivery) {
    Runnable unlessCut =
        () -> {
          if (!cuts.contains(link)) {
            delivery.run();
          }
        };
    SlowLink held = slow.get(link);
    if (held == null || cuts.contains(link)) {
      unlessCut.run();
    } else {
      held.pass(unlessCut);
    }
  }

  @Override
  public void close() {
    slow.values().forEach(link -> link.thread.shutdownNow());
  }

  /** One thread passes the messages on, so they keep their order. */
  private static final class SlowLink {
    private final LinkFaults faults;
    private final ThreadPoolExecutor thread =
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_HELD),
            work -> {
              Thread daemon = new Thread(work, "slow lane");
              daemon.setDaemon(true);
              return daemon;
            },
            new ThreadPoolExecutor.DiscardPolicy());

    SlowLink(LinkFaults faults) {
      this.faults = faults;
    }

    void pass(Runnable delivery) {
      LinkFaults.Fate fate = faults.draw(ThreadLocalRandom.current());
      if (!fate.dropped()) {
        thread.execute(() -> passWhenDue(fate, delivery));
      }
    }

    private void passWhenDue(LinkFaults.Fate fate, Runnable delivery) {
      try {
        faults.await(fate);
        delivery.run();
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
