package dev.troupe.craq;

import dev.troupe.craq.chain.Journal;
import dev.troupe.craq.protocol.Caller;
import dev.troupe.craq.protocol.Chain;
import dev.troupe.craq.protocol.Command;
import dev.troupe.craq.protocol.Configuration;
import dev.troupe.craq.protocol.CraqMessage;
import dev.troupe.craq.protocol.SavedLog;
import dev.troupe.craq.protocol.Sessions;
import dev.troupe.craq.protocol.Write;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import org.apache.pekko.annotation.InternalApi;

/** The numbers of messages, events and stored records, which never change. */
@InternalApi
public final class CraqKryo implements KryoModule {
  @Override
  public int firstId() {
    return 70_200;
  }

  @Override
  public int lastId() {
    return 70_399;
  }

  @Override
  public void register(KryoTable table) {
    table.add(70_200, Key.class);
    table.add(70_201, Item.class);
    table.add(70_202, Expiry.class);
    table.add(70_203, Result.class);
    table.add(70_204, Result.Status.class);
    table.add(70_205, CraqAdmin.Entry.class);
    table.add(70_206, CraqAdmin.Page.class);
    table.add(70_207, CraqStatus.class);
    table.add(70_208, CraqStatus.State.class);
    table.add(70_209, CraqStatus.ChainStatus.class);
    table.add(70_210, CraqStatus.MemberStatus.class);
    table.add(70_211, CraqStatus.NodeStatus.class);
    table.add(70_212, Chain.class);
    table.add(70_213, Chain.Copy.class);
    table.add(70_214, Configuration.class);
    table.add(70_215, Configuration.Founded.class);
    table.add(70_216, Configuration.ChainsChanged.class);
    table.add(70_217, Configuration.DrainedChanged.class);
    table.add(70_218, Configuration.LeaseRaised.class);
    table.add(70_219, Command.class);
    table.add(70_220, Command.Op.class);
    table.add(70_221, Write.class);
    table.add(70_222, Write.Totals.class);
    table.add(70_223, Sessions.Saved.class);
    table.add(70_224, SavedLog.class);
    table.add(70_225, Journal.Written.class);
    table.add(70_226, Journal.Appended.class);
    table.add(70_227, Journal.Identity.class);
    table.add(70_228, Caller.class);
    table.add(70_229, CraqMessage.Request.class);
    table.add(70_230, CraqMessage.Read.class);
    table.add(70_231, CraqMessage.Scan.class);
    table.add(70_232, CraqMessage.Forward.class);
    table.add(70_233, CraqMessage.Poll.class);
    table.add(70_234, CraqMessage.Ack.class);
    table.add(70_235, CraqMessage.AskVersion.class);
    table.add(70_236, CraqMessage.Version.class);
    table.add(70_237, CraqMessage.Fetch.class);
    table.add(70_238, CraqMessage.Fetched.class);
    table.add(70_239, CraqMessage.Reply.class);
    table.add(70_240, CraqMessage.Done.class);
    table.add(70_241, CraqMessage.AskHead.class);
    table.add(70_242, CraqMessage.Forgotten.class);
    table.add(70_243, CraqMessage.Scanned.class);
    table.add(70_244, CraqMessage.Described.class);
    table.add(70_245, CraqMessage.Sign.class);
    table.add(70_246, CraqMessage.Report.class);
    table.add(70_247, CraqMessage.Heartbeat.class);
    table.add(70_248, CraqMessage.Grant.class);
    table.add(70_249, CraqMessage.Reconfigured.class);
    table.add(70_250, CraqMessage.Order.class);
    table.add(70_251, CraqMessage.Order.Kind.class);
    table.add(70_252, Configuration.Replaced.class);
    table.add(70_253, CraqMessage.Denied.class);
    table.add(70_254, CraqMessage.Recalled.class);
    table.add(70_255, CraqMessage.Offer.class);
    table.add(70_256, CraqMessage.Batch.class);
    table.add(70_257, CraqMessage.Batch.Part.class);
  }
}
