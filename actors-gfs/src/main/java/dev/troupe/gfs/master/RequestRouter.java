package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.CreateRecords;
import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.ListFolder;
import dev.troupe.gfs.GfsMessage.Locate;
import dev.troupe.gfs.GfsMessage.MakeFolder;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.OpenDraft;
import dev.troupe.gfs.GfsMessage.Publish;
import dev.troupe.gfs.GfsMessage.Rename;
import dev.troupe.gfs.GfsMessage.Stat;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.master.chunks.Locations;
import dev.troupe.gfs.master.chunks.RetirementRules;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.master.metadata.AccessRules;
import dev.troupe.gfs.master.metadata.AppendRules;
import dev.troupe.gfs.master.metadata.AttributeRules;
import dev.troupe.gfs.master.metadata.Decision;
import dev.troupe.gfs.master.metadata.DeletionRules;
import dev.troupe.gfs.master.metadata.DeltaLogRules;
import dev.troupe.gfs.master.metadata.FileRules;
import dev.troupe.gfs.master.metadata.MergeRules;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.NamespaceRules;
import dev.troupe.gfs.master.metadata.OwnerRules;
import dev.troupe.gfs.master.metadata.Reads;
import dev.troupe.gfs.master.metadata.SnapshotRules;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.master.packs.Packs;
import dev.troupe.gfs.master.quotas.QuotaRules;
import dev.troupe.gfs.master.quotas.Quotas;
import dev.troupe.gfs.protocol.AttributeMessage;
import dev.troupe.gfs.protocol.ObjectMessage;
import dev.troupe.gfs.protocol.OnBehalf;
import dev.troupe.gfs.protocol.OperatorMessage;
import dev.troupe.gfs.protocol.OperatorMessage.EndRetirement;
import dev.troupe.gfs.protocol.OperatorMessage.Retire;
import dev.troupe.gfs.protocol.PackMessage;
import dev.troupe.gfs.rights.ModeRules;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands a client's request to the rules that decide it (§4.1), and changes nothing. */
record RequestRouter(
    GfsSettings settings,
    Servers servers,
    Locations locations,
    Capacity capacity,
    Quotas quotas,
    Packs packs,
    ObjectRequests objects,
    OperatorRequests operators) {

  private static final Logger LOG = LoggerFactory.getLogger(RequestRouter.class);

  /** Whatever a request has in it, it costs no more than itself: nothing is changed here yet. */
  Decision decideSafely(Turn turn, MasterRequest sent) {
    OnBehalf asked = OnBehalf.opened(sent);
    MasterRequest request = asked.request();
    AccessRules access = new AccessRules(turn.state().names(), new ModeRules(asked.by()));
    try {
      access.admit(request);
      Decision decision = decide(turn, request, access);
      decision.events().forEach(access::permit);
      return DeltaLogRules.guard(
          access.names(), request, OwnerRules.complete(access, request, decision, turn.millis()));
    } catch (GfsException denied) {
      return Decision.refused(request.id(), denied.why(), denied.getMessage());
    } catch (RuntimeException senseless) {
      LOG.warn("The master cannot make sense of {}", request, senseless);
      return NamespaceRules.bad(request.id(), "the request makes no sense");
    }
  }

  private Decision decide(Turn turn, MasterRequest request, AccessRules access) {
    Metadata state = turn.state();
    if (request instanceof Stat ask) {
      return Decision.answer(
          packs.terms(state, ask).orElseGet(() -> PlaceLookup.stat(turn, servers, locations, ask)));
    } else if (request instanceof PackMessage.PackRequest ask) {
      return packs.decide(turn, ask, bytes -> capacity.isFull(turn, bytes));
    } else if (request instanceof ListFolder ask) {
      return Decision.answer(Reads.list(state.names(), ask));
    } else if (request instanceof Locate ask) {
      return Decision.answer(PlaceLookup.locate(turn, servers, locations, ask));
    } else if (request instanceof OperatorMessage.OperatorRequest ask) {
      return Decision.answer(operators.answer(turn, ask));
    } else if (request instanceof ObjectMessage.ObjectRequest ask) {
      return objects.decide(turn, ask, access);
    } else if (request instanceof MakeFolder ask) {
      return ask.chargedTo() == null
          ? NamespaceRules.makeFolder(state.names(), ask)
          : QuotaRules.makeStagingFolder(state.names(), ask);
    } else if (request instanceof Delete ask) {
      return DeletionRules.delete(settings, state, ask);
    } else if (request instanceof Rename ask) {
      return NamespaceRules.rename(state.names(), ask);
    } else if (request instanceof GfsMessage.Merge ask) {
      return MergeRules.merge(settings, state, ask, turn.millis());
    } else if (request instanceof Retire ask) {
      return RetirementRules.begin(state.holders(), ask);
    } else if (request instanceof EndRetirement ask) {
      return RetirementRules.end(state.holders(), ask);
    } else if (request instanceof OpenDraft ask) {
      return FileRules.openDraft(settings, ask, state.nextFileId(), turn.millis());
    } else if (request instanceof Publish ask) {
      return AppendRules.isReopened(state.names().file(ask.fileId()))
          ? AppendRules.publish(state, ask, turn.millis())
          : FileRules.publish(state.names(), ask, turn.millis());
    } else if (request instanceof GfsMessage.Reopen ask) {
      return AppendRules.reopen(state, ask, turn.millis());
    } else if (request instanceof CreateRecords ask) {
      return FileRules.createRecords(
          settings, state.names(), ask, state.nextFileId(), turn.millis());
    }
    return decideOnNames(state.names(), request, access);
  }

  private Decision decideOnNames(Namespace names, MasterRequest request, AccessRules access) {
    if (request instanceof AttributeMessage.Summarize ask) {
      return Decision.answer(
          ask.wantsQuotas() ? quotas.rules().list(names, ask) : Reads.summarize(names, ask));
    } else if (request instanceof AttributeMessage.SetQuota ask) {
      return quotas.rules().set(names, ask);
    } else if (request instanceof GfsMessage.ListDeleted ask) {
      return Decision.answer(DeletionRules.list(settings, names, ask, access::maySee));
    } else if (request instanceof GfsMessage.Undelete ask) {
      return DeletionRules.undelete(names, ask);
    } else if (request instanceof GfsMessage.Snapshot ask) {
      return SnapshotRules.snapshot(names, ask);
    } else if (request instanceof GfsMessage.DropDraft ask) {
      return AppendRules.drop(names, ask);
    } else if (request instanceof GfsMessage.Purge ask) {
      return DeletionRules.purge(names, ask, access::mayPurge);
    } else if (request instanceof AttributeMessage.SetReplication ask) {
      return AttributeRules.setReplication(names, ask);
    } else if (request instanceof AttributeMessage.SetAttributes ask) {
      return AttributeRules.setAttributes(names, ask);
    }
    return NamespaceRules.bad(request.id(), "the master does not know this request");
  }
}
