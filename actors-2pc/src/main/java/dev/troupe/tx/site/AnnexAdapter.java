package dev.troupe.tx.site;

import dev.troupe.replicated.GroupIndexes;
import dev.troupe.replicated.index.Annex;
import dev.troupe.tx.protocol.TxEvent;
import org.apache.pekko.persistence.typed.EventAdapter;
import org.apache.pekko.persistence.typed.EventSeq;

/** Gives the journal an actor's next event together with an annex. */
public final class AnnexAdapter extends EventAdapter<TxEvent, Object> {
  private Annex next;

  /** To be called in the command handler that persists the event; null for none. */
  public void attach(Annex annex) {
    next = annex;
  }

  @Override
  public Object toJournal(TxEvent event) {
    Annex annex = next;
    next = null;
    return annex == null ? event : GroupIndexes.annexed(event, annex);
  }

  @Override
  public String manifest(TxEvent event) {
    return "";
  }

  @Override
  public EventSeq<TxEvent> fromJournal(Object event, String manifest) {
    return EventSeq.single((TxEvent) event);
  }
}
