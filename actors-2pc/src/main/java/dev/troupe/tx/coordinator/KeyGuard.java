package dev.troupe.tx.coordinator;

import dev.troupe.replicated.index.Annex;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxId;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Caller;
import dev.troupe.tx.protocol.TxMessage.Keyed;
import dev.troupe.tx.protocol.TxMessage.No;
import dev.troupe.tx.protocol.TxMessage.Recalled;
import dev.troupe.tx.protocol.TxMessage.Refused;
import dev.troupe.tx.protocol.TxMessage.Reply;
import dev.troupe.tx.protocol.TxMessage.Yes;
import dev.troupe.tx.site.Indexes;
import dev.troupe.tx.site.SiteLog;
import dev.troupe.tx.xa.XaSession;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The coordinator's part of idempotency keys. A key takes part in its transaction like a site: it
 * votes Yes if no other transaction has committed with it, or is about to. Its row is then written
 * together with the decision.
 */
final class KeyGuard {
  /** In the place of a participant's name; no site has it. */
  static final String VOTER = "@key";

  private static final String FEATURE = "an idempotency key";

  private final SiteLog<CoordinatorState> log;
  private final Indexes indexes;
  private final Consumer<TxMessage> coordinator;

  /** Each from the request for the commit until the abort, or until the row can be read. */
  private final Map<String, TxId> claims = new HashMap<>();

  KeyGuard(SiteLog<CoordinatorState> log, Indexes indexes, Consumer<TxMessage> coordinator) {
    this.log = log;
    this.indexes = indexes;
    this.coordinator = coordinator;
  }

  /** The read is linearizable, so the answer need not wait for the coordinator's journal. */
  void recall(Caller caller, String key) {
    Optional<Refused> objection = indexes.objectionTo(FEATURE);
    if (objection.isPresent()) {
      log.reply(caller, objection.get());
      return;
    }
    var unused =
        indexes
            .group()
            .row(rowOf(key))
            .thenAccept(
                row -> {
                  Recalled answer =
                      row.map(bytes -> Indexes.read(Recalled.class, bytes))
                          .orElse(new Recalled(false, null));
                  log.setup.network().send(caller.address(), new Reply(caller.number(), answer));
                });
  }

  /** Its vote comes as a message, unless the group is silent. */
  void prepare(TxId id, Keyed keyed) {
    No taken =
        new No(
            id, VOTER, new Refused(Reason.CONFLICT, "another transaction has its idempotency key"));
    Optional<Refused> objection = indexes.objectionTo(FEATURE);
    if (objection.isPresent()) {
      coordinator.accept(new No(id, VOTER, objection.get()));
    } else if (!claims.computeIfAbsent(keyed.key(), free -> id).equals(id)) {
      coordinator.accept(taken);
    } else {
      var unused =
          indexes
              .group()
              .row(rowOf(keyed.key()))
              .thenAccept(
                  row ->
                      coordinator.accept(
                          row.isPresent()
                              ? taken
                              : new Yes(id, VOTER, true, XaSession.NO_RECEIPT)));
    }
  }

  /** Comes with the record of the decision. */
  void commit(TxId id, Keyed keyed) {
    log.annex(
        new Annex.Row(
            rowOf(keyed.key()),
            Indexes.bytes(new Recalled(true, keyed.result())),
            keyed.keepMillis()));
    log.afterWrite(() -> release(id, keyed));
  }

  void release(TxId id, Keyed keyed) {
    claims.remove(keyed.key(), id);
  }

  private static String rowOf(String key) {
    return "key/" + key;
  }
}
