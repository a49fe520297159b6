package dev.troupe.frangipani.petal.server;

import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.frangipani.petal.PetalMessage.Digest;
import dev.troupe.frangipani.petal.PetalMessage.Outcome;
import dev.troupe.frangipani.petal.PetalMessage.Read;
import dev.troupe.frangipani.petal.PetalMessage.Reply;
import dev.troupe.frangipani.petal.PetalMessage.Request;
import dev.troupe.frangipani.petal.PetalMessage.Result;
import dev.troupe.frangipani.petal.PetalMessage.Scan;
import dev.troupe.frangipani.petal.PetalMessage.Write;
import dev.troupe.frangipani.petal.PetalServer;
import dev.troupe.frangipani.petal.Version;
import dev.troupe.net.Address;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Serves one partition in one epoch, one thing at a time. It first makes the backups equal to
 * itself, as a write of an earlier epoch may have reached only some of them. Then requests take
 * turns with the catch-up of joining servers, the sweep after a deleted snapshot, and the scrubber.
 */
final class Primary {
  private final Epoch epoch;
  private final int partition;
  private final Members members;
  private final boolean serves;
  private final Deque<Request> requests = new ArrayDeque<>();
  private final Map<Long, Long> lastWrites = new HashMap<>();
  private final List<CatchUp> backups = new ArrayList<>();
  private final List<CatchUp> joining = new ArrayList<>();
  private final Sweep sweep;
  private final Scrubber scrubber;
  private boolean busy = true;
  private boolean settled;
  private boolean servedLast;

  Primary(Epoch epoch, int partition) {
    this.epoch = epoch;
    this.partition = partition;
    members = new Members(epoch, partition);
    scrubber = epoch.scrubber(partition);
    serves = epoch.map.serves(epoch.map.partitions().get(partition));
    sweep =
        new Sweep(
            epoch,
            members,
            serves && epoch.map.snapshots().sweep()
                ? List.of(epoch.map.range(partition))
                : List.of());
    members.ask(
        members.all,
        new Digest(),
        digests -> {
          members.backups.forEach(
              server -> backups.add(new CatchUp(members, epoch.self, server, digests)));
          members.joining.forEach(
              server -> joining.add(new CatchUp(members, epoch.self, server, digests)));
          next();
        });
  }

  void onRequest(Request request) {
    if (epoch.waitingBytes < PetalServer.WAITING_BYTES
        && requests.stream()
            .noneMatch(
                other ->
                    other.session() == request.session() && other.number() == request.number())) {
      epoch.waitingBytes += weight(request);
      requests.add(request);
      if (!busy) {
        next();
      }
    }
  }

  private static long weight(Request request) {
    return 8192
        + (request.access() instanceof Write write
            ? write.puts().stream().mapToLong(put -> put.bytes().length).sum()
            : 0);
  }

  private void next() {
    backups.removeIf(CatchUp::isDone);
    joining.removeIf(CatchUp::isDone);
    settled = backups.isEmpty() && joining.isEmpty() && sweep.isDone();
    boolean mayServe = serves && epoch.map.snapshots().pending().isEmpty() && !requests.isEmpty();
    boolean mayCopy = !joining.isEmpty() && !joining.get(0).waits() && members.joiningHaveSpace();
    servedLast = mayServe && !(servedLast && (mayCopy || !sweep.isDone()));
    busy = true;
    if (!backups.isEmpty()) {
      backups.get(0).step(this::next);
    } else if (settled && serves && scrubber.isDue()) {
      scrubber.step(epoch, members, this::next);
    } else if (servedLast) {
      serve(requests.element());
    } else if (mayCopy) {
      joining.get(0).step(this::next);
    } else if (!sweep.isDone()) {
      sweep.step(this::next);
    } else {
      busy = false;
    }
  }

  private void serve(Request request) {
    if (request.access() instanceof Write write) {
      write(request, write);
    } else if (request.access() instanceof Read read && has(read.generation())) {
      members.confirmRead(
          () ->
              members.load(
                  replica -> replica.read(read.blocks(), read.generation()),
                  found -> reply(Outcome.DONE, found, Optional.empty())));
    } else if (request.access() instanceof Scan scan && has(scan.generation())) {
      members.confirm(
          () ->
              epoch.read(
                  replica -> replica.page(scan.range()), page -> list(page, scan.generation())));
    } else {
      reply(Outcome.NO_SNAPSHOT);
    }
  }

  private boolean has(long generation) {
    return generation == Blocks.LIVE || epoch.map.snapshots().anyIn(generation, generation + 1);
  }

  private void write(Request request, Write write) {
    if (request.number() <= lastWrites.getOrDefault(request.session(), 0L)) {
      reply(Outcome.DONE);
    } else if (epoch.map.leases().isOver(write.lease())) {
      reply(Outcome.LEASE_OVER);
    } else if (!write.puts().isEmpty() && members.free() <= epoch.settings.lastReserve()) {
      members.confirm(() -> reply(Outcome.NO_SPACE)); // the answers tell when there is space again
    } else {
      lastWrites.put(request.session(), request.number());
      new Mutation(epoch, partition, members, write, () -> reply(Outcome.DONE)).proceed();
    }
  }

  private void list(Replica.Page page, long generation) {
    List<Version> committed =
        page.blocks().stream()
            .flatMap(versions -> VersionRules.visible(versions, generation).stream())
            .filter(version -> version.length() > 0)
            .toList();
    reply(Outcome.DONE, committed, Optional.of(page.rest()).filter(rest -> !rest.isEmpty()));
  }

  private void reply(Outcome outcome) {
    reply(outcome, List.of(), Optional.empty());
  }

  private void reply(Outcome outcome, List<Version> versions, Optional<KeyRange> rest) {
    Request request = requests.remove();
    epoch.waitingBytes -= weight(request);
    long space = Math.max(0, members.free() - epoch.settings.keptFree());
    epoch.send(
        request.from(),
        new Reply(
            request.session(),
            request.number(),
            request.epoch(),
            partition,
            outcome,
            versions,
            rest,
            space,
            epoch.used(partition)));
    next();
  }

  void onResult(Result result) {
    members.onResult(result);
  }

  void tick() {
    members.tick();
    scrubber.tick();
    if (!busy && !settled) {
      busy = true;
      members.confirm(this::next); // a joining server may have space again, or need wait no longer
    } else if (!busy && scrubber.isDue()) {
      next();
    }
  }

  Stream<Long> unreached() {
    return members.unreached();
  }

  boolean isSettled() {
    return settled;
  }

  Stream<Address> waitingClients() {
    return requests.stream().map(Request::from);
  }
}
