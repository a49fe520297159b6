package dev.troupe.craq.chain;

import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.protocol.CraqMessage.Answer;
import dev.troupe.craq.protocol.CraqMessage.AskHead;
import dev.troupe.craq.protocol.CraqMessage.Done;
import dev.troupe.craq.protocol.CraqMessage.Report;
import dev.troupe.craq.protocol.CraqMessage.ToMember;
import dev.troupe.craq.protocol.ServerInput;
import dev.troupe.craq.protocol.Write.Totals;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** What a member keeps through all its states, and what other threads may see of it. */
public final class Replica {
  /** A member in this epoch may read; the tail needs no look at dirty keys. */
  public record Reader(long epoch, boolean isTail) {}

  final int chain;
  final String name;
  public final Host host;
  final long storage;
  public final ChainLog log;
  final Consumer<Journal.Append> journal;
  final ActorRef<ServerInput> server;
  final Backlog backlog = new Backlog();
  final Successor.Stall stall = new Successor.Stall();
  final Alarm alarm = new Alarm();

  /** Messages from those that have learnt of an epoch sooner. */
  public final List<ToMember> early = new ArrayList<>();

  long earlyBytes;

  /** The last one that it has drawn as a head in this incarnation, or -1. */
  long term = -1;

  /** Those that are under way for the items of a former copy. */
  int flushes;

  /** Null while it may not read. */
  public volatile Reader reader;

  public volatile Report report = Report.NONE;

  Replica(
      int chain,
      Host host,
      long storage,
      ChainLog log,
      Consumer<Journal.Append> journal,
      ActorRef<ServerInput> server) {
    this.chain = chain;
    this.name = name(chain);
    this.host = host;
    this.storage = storage;
    this.log = log;
    this.journal = journal;
    this.server = server;
  }

  public static String name(int chain) {
    return "craq-" + chain;
  }

  /** On any thread, without a message; null if that is not possible. */
  public Answer readIfClean(Key key) {
    Reader now = reader;
    if (now == null || (!now.isTail() && (host.settings().tailReads() || log.isDirty(key)))) {
      return null;
    }
    Answer answer = read(key, now.epoch());
    if (answer != null) {
      host.meters().cleanReads.increment();
    }
    return answer;
  }

  /**
   * The committed version; null without a lease. The lease is checked after the value is read,
   * because the process may stand still between the two for any time.
   */
  Answer read(Key key, long epoch) {
    Totals totals = log.totals();
    Item item = log.stored(key);
    if (!host.mayRead(chain, epoch)) {
      return null;
    }
    if (item != null && (item.expiresAtMillis() != 0 || totals.clearAtMillis() != 0)) {
      long now = host.clock().wallMillis();
      if (item.isExpired(now) || totals.isClearDue(now)) {
        return new AskHead();
      }
    }
    return new Done(null, item);
  }
}
