package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.ToMaster;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.protocol.OnBehalf;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Gathers the messages that come while the master is busy, so that one sync serves many. */
final class BatchQueue {

  private final GfsSettings settings;
  private final Network network;

  /** Of chunkservers and of this node. They go first, since leases depend on them. */
  private final ArrayDeque<ToMaster> news = new ArrayDeque<>();

  private final ArrayDeque<MasterRequest> requests = new ArrayDeque<>();
  private boolean tick;

  BatchQueue(GfsSettings settings, Network network) {
    this.settings = settings;
    this.network = network;
  }

  /** When the queue is full, refuses a request and drops any other message. */
  void add(ToMaster message) {
    if (message instanceof GfsMessage.Requests bundle) {
      OnBehalf.in(bundle).forEach(this::addRequest);
    } else if (message instanceof MasterRequest request) {
      addRequest(request);
    } else if (news.size() < settings.master().queuedRequests()) {
      news.add(message);
    }
  }

  private void addRequest(MasterRequest request) {
    if (!isAnswerable(request.replyTo())) {
      return;
    }
    if (requests.size() < settings.master().queuedRequests()) {
      requests.add(request);
    } else {
      network.send(
          request.replyTo(),
          new Refused(request.id(), Refusal.BUSY, "too many requests wait for the master"));
    }
  }

  private static boolean isAnswerable(Address client) {
    return client != null && client.node() != null && client.actor() != null;
  }

  void addTick() {
    tick = true;
  }

  boolean isEmpty() {
    return news.isEmpty() && requests.isEmpty() && !tick;
  }

  int waitingRequests() {
    return requests.size();
  }

  MasterActor.Batch take() {
    List<ToMaster> messages = new ArrayList<>();
    move(news, messages);
    move(requests, messages);
    MasterActor.Batch batch = new MasterActor.Batch(messages, tick);
    tick = false;
    return batch;
  }

  private void move(ArrayDeque<? extends ToMaster> from, List<ToMaster> batch) {
    while (!from.isEmpty() && batch.size() < settings.master().batchRequests()) {
      batch.add(from.remove());
    }
  }
}
