package dev.troupe.frangipani.petal.server;

import dev.troupe.frangipani.petal.PetalMessage.Apply;
import dev.troupe.frangipani.petal.PetalMessage.Digest;
import dev.troupe.frangipani.petal.PetalMessage.Fetch;
import dev.troupe.frangipani.petal.PetalMessage.Index;
import dev.troupe.frangipani.petal.PetalMessage.Order;
import dev.troupe.frangipani.petal.PetalMessage.Result;
import dev.troupe.frangipani.petal.Version;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Carries out the orders of one partition's primary. The primary's own server has one, too. */
final class Member {
  private final Epoch epoch;
  private long last;
  private boolean busy;

  Member(Epoch epoch) {
    this.epoch = epoch;
  }

  void onOrder(Order order) {
    if (order.number() < last || (order.number() == last && busy)) {
      return;
    }
    last = order.number();
    busy = true;
    Consumer<List<Version>> answer = versions -> answer(order, versions, Map.of());
    if (order.task() instanceof Apply apply && !apply.versions().isEmpty()) {
      epoch.write(order.partition(), apply, () -> answer.accept(List.of()));
    } else if (order.task() instanceof Index index) {
      epoch.read(replica -> replica.index(index.range()), answer);
    } else if (order.task() instanceof Fetch fetch) {
      epoch.read(replica -> replica.load(fetch.versions()), answer);
    } else if (order.task() instanceof Digest) {
      epoch.read(
          replica -> replica.digests(epoch.map.range(order.partition())),
          digests -> answer(order, List.of(), digests));
    } else {
      answer.accept(List.of());
    }
  }

  private void answer(Order order, List<Version> versions, Map<Integer, Long> digests) {
    if (order.number() == last) {
      busy = false;
      epoch.send(
          order.from(),
          new Result(
              epoch.self.disk(),
              order.epoch(),
              order.partition(),
              last,
              versions,
              digests,
              epoch.free()));
    }
  }
}
