package dev.troupe.craq.router;

import dev.troupe.craq.chain.Host;
import dev.troupe.craq.chain.Replica;
import dev.troupe.craq.protocol.Caller;
import dev.troupe.craq.protocol.Chain;
import dev.troupe.craq.protocol.Chain.Copy;
import dev.troupe.craq.protocol.Command;
import dev.troupe.craq.protocol.Command.Op;
import dev.troupe.craq.protocol.CraqMessage.AskHead;
import dev.troupe.craq.protocol.CraqMessage.Forgotten;
import dev.troupe.craq.protocol.CraqMessage.Order;
import dev.troupe.craq.protocol.CraqMessage.Read;
import dev.troupe.craq.protocol.CraqMessage.Reply;
import dev.troupe.craq.protocol.CraqMessage.Request;
import dev.troupe.craq.protocol.CraqMessage.Scan;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The router's calls to one chain, or to the manager. It numbers them, keeps a window of them under
 * way, and repeats each under its number until it has an answer or its time is over.
 */
public final class Route {
  public static final String ANSWER_LOST = "the answer was lost, and the item has changed since";

  private static final int WINDOW_BYTES = 1 << 20;
  private static final int MAX_DOUBLINGS = 2;

  private final Host host;
  private final Calls calls;
  private final long session;
  private final Map<Long, Call> sent = new LinkedHashMap<>();
  private final ArrayDeque<Call> queued = new ArrayDeque<>();
  private String name;

  /** Null on the route to the manager. */
  private Chain chain;

  private long lastNumber;
  private long sentBytes;

  Route(Host host, Calls calls, long session) {
    this.host = host;
    this.calls = calls;
    this.session = session;
  }

  void add(Call call) {
    queued.add(call);
    fillWindow();
  }

  /** A call of the old epoch may have been dropped, or lost with its member (CR §3.1). */
  void configure(Chain now) {
    if (chain == null || now.epoch() > chain.epoch()) {
      chain = now;
      name = Replica.name(now.number());
      List.copyOf(sent.values()).forEach(this::repeat);
    }
  }

  /**
   * Members without a lease have dropped them, and the next repeat may be late and go to a dead
   * one.
   */
  void restartReads() {
    for (Call call : sent.values()) {
      if (call.what instanceof Call.Get) {
        call.attempts = 0;
        repeat(call);
      }
    }
  }

  void onReply(Reply reply) {
    Call call = sent.remove(reply.number());
    if (call == null) {
      return;
    }
    sentBytes -= call.size;
    if (reply.answer() instanceof AskHead && call.what instanceof Call.Get get) {
      call.what = new Call.Change(Command.of(Op.GET, get.key(), null));
      call.attempts = 0;
      queued.addFirst(call);
    } else if (reply.answer() instanceof Forgotten) {
      onForgotten(call);
    } else {
      calls.complete(call, reply.answer());
    }
    fillWindow();
  }

  /** A plain read may run twice, so it is sent again under a new number. */
  private void onForgotten(Call call) {
    if (call.what instanceof Call.Change change && change.command().op() == Op.GET) {
      queued.addFirst(call);
    } else {
      calls.giveUp(call, ANSWER_LOST);
    }
  }

  boolean isIdle() {
    return sent.isEmpty();
  }

  void onTick(long now) {
    if (isIdle()) {
      return;
    }
    end(call -> now - call.deadline >= 0, "has not answered in time");
    sent.values().stream().filter(call -> now - call.repeatAt >= 0).forEach(this::repeat);
    fillWindow();
  }

  void end(Predicate<Call> which, String why) {
    List<Call> over = Stream.concat(sent.values().stream(), queued.stream()).filter(which).toList();
    queued.removeIf(which);
    for (Call call : over) {
      if (sent.remove(call.number, call)) {
        sentBytes -= call.size;
      }
      calls.giveUp(call, (chain == null ? "the manager " : "chain " + chain.number() + " ") + why);
    }
  }

  private void fillWindow() {
    while (sentBytes < WINDOW_BYTES && !queued.isEmpty()) {
      Call call = queued.remove();
      call.number = ++lastNumber;
      sent.put(call.number, call);
      sentBytes += call.size;
      send(call);
    }
  }

  private void repeat(Call call) {
    host.meters().repeats.increment();
    send(call);
  }

  private void send(Call call) {
    long wait = host.settings().repeatAfter().toNanos() << Math.min(call.attempts, MAX_DOUBLINGS);
    call.repeatAt = host.now() + wait;
    call.attempts++;
    boolean wantsItem = call.what instanceof Call.Change change && change.command().wantsItem();
    long floor = sent.keySet().iterator().next();
    Caller caller = new Caller(host.node(), session, call.number, floor, wantsItem);
    if (call.what instanceof Call.Change change) {
      host.send(chain.head().node(), name, new Request(chain.epoch(), caller, change.command()));
    } else if (call.what instanceof Call.Get get) {
      host.send(reader(call), name, new Read(chain.epoch(), caller, get.key()));
    } else if (call.what instanceof Call.PageOf page) {
      host.send(chain.tail().node(), name, new Scan(chain.epoch(), caller, page.after()));
    } else if (call.what instanceof Call.ForManager order) {
      host.sendToManager(new Order(caller, order.kind(), order.node()));
    }
  }

  /** This node if it is a member, and else or on a repeat all members in turn. */
  private String reader(Call call) {
    if (host.settings().tailReads()) {
      return chain.tail().node();
    }
    List<Copy> members = chain.members();
    for (Copy member : members) {
      if (call.attempts == 1 && member.node().equals(host.node())) {
        return member.node();
      }
    }
    return members.get((int) ((call.number + call.attempts) % members.size())).node();
  }
}
