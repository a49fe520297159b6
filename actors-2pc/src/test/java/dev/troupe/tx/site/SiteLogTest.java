package dev.troupe.tx.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.net.Address;
import dev.troupe.net.NodeClock;
import dev.troupe.tx.Site;
import dev.troupe.tx.TxId;
import dev.troupe.tx.TxSettings;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.participant.ParticipantState;
import dev.troupe.tx.protocol.TxEvent.Finished;
import dev.troupe.tx.protocol.TxEvent.Prepared;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Ack;
import dev.troupe.tx.protocol.TxMessage.Caller;
import dev.troupe.tx.protocol.TxMessage.Reply;
import dev.troupe.tx.protocol.TxMessage.Yes;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What leaves a site when. */
class SiteLogTest {
  private static final Address THERE = new Address("there", "", 0, "");
  private static final Caller CLIENT = new Caller(THERE, 1);
  private static final TxId ID = new TxId(1, 1, 1);

  private final List<Object> sent = new ArrayList<>();
  private final TxSetup setup =
      new TxSetup(
          TxSettings.of(ConfigFactory.load()),
          new SiteNetwork(null, (to, message) -> sent.add(message), Hints.NONE),
          NodeClock.system(),
          new Random(1),
          Site.at("coordinator", THERE));
  private final SiteLog<ParticipantState> log = new SiteLog<>(setup, ParticipantState.EMPTY);

  @Test
  void aTicketWaitsForTheStartOfItsLifeAndForNothingElse() {
    log.replyAtOnce(CLIENT, log.nextTicket());
    assertThat(sent).isEmpty();
    log.onDurable(log.nextBatch());
    assertThat(sent).singleElement().isInstanceOf(Reply.class);

    log.record(new Prepared(ID, 1, List.of(), List.of(), 0));
    log.send(setup.coordinator(), new Yes(ID, "a", false, 0));
    log.replyAtOnce(CLIENT, log.nextTicket());
    assertThat(sent).hasSize(2).hasOnlyElementsOfType(Reply.class);
  }

  @Test
  void onlyTheAckWaitsForALazyEvent() {
    log.record(new Prepared(ID, 1, List.of(), List.of(), 0));
    log.onDurable(log.nextBatch());
    Finished end = new Finished(ID, true, false);
    Ack ack = new Ack(ID, "a", false);
    log.recordLazily(end);
    log.acknowledge(ack);
    assertThat(log.hasBatch()).isFalse();

    log.reply(CLIENT, new TxMessage.Done());
    SiteLog.Batch<ParticipantState> answers = log.nextBatch();
    answers.send();
    assertThat(answers.events()).isEmpty();
    assertThat(sent).singleElement().isInstanceOf(Reply.class);

    log.hurry();
    SiteLog.Batch<ParticipantState> write = log.nextBatch();
    assertThat(write.events()).containsExactly(end);
    log.onDurable(write);
    assertThat(sent).endsWith(ack);
  }
}
