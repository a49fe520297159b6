package dev.troupe.tx.site;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.NetKryo;
import dev.troupe.raft.version.ClusterVersion;
import dev.troupe.replicated.GroupIndexes;
import dev.troupe.replicated.RaftJournal;
import dev.troupe.replicated.index.Annex;
import dev.troupe.tx.TxException;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxKryo;
import dev.troupe.tx.TxSettings;
import dev.troupe.tx.protocol.StoredChange;
import dev.troupe.tx.protocol.TxMessage.Refused;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The way to the replicated journal's indexes, which hold feeds, timers and idempotency keys. A
 * site changes them by an annex to its own write. Any thread may call.
 */
public final class Indexes {
  private static final int VERSION = 7;
  private static final KryoCodec CODEC = KryoCodec.of(new NetKryo(), new TxKryo());

  public final IndexSettings settings;
  private final ActorSystem<?> system;
  private final boolean isReplicated;

  public Indexes(ActorSystem<?> system, TxSettings ofSites) {
    this.system = system;
    settings = IndexSettings.of(system.settings().config());
    isReplicated = ofSites.journalPlugin().equals(RaftJournal.IDENTIFIER);
  }

  public static byte[] bytes(KryoMessage value) {
    return CODEC.toBytes(value);
  }

  public static <T> T read(Class<T> type, byte[] bytes) {
    return type.cast(CODEC.fromBytes(bytes));
  }

  public boolean areReady() {
    return isReplicated && ClusterVersion.get(system).current() >= VERSION;
  }

  /** False while a new member has not heard the cluster's version, so others may use them. */
  public boolean areKnownToLack() {
    return !isReplicated || (ClusterVersion.get(system).isKnown() && !areReady());
  }

  /** Why a feature cannot be used, if it cannot. */
  public Optional<Refused> objectionTo(String feature) {
    return isReplicated
        ? ClusterVersion.get(system)
            .refusal(VERSION, feature)
            .map(why -> new Refused(Reason.UNAVAILABLE, why))
        : Optional.of(new Refused(Reason.REFUSED, feature + " needs the replicated journal"));
  }

  /** Throws a {@link TxException} unless they are ready. */
  public GroupIndexes require(String feature) {
    objectionTo(feature)
        .ifPresent(
            why -> {
              throw new TxException(why.reason(), why.why());
            });
    return group();
  }

  /** Only if they are ready. */
  public GroupIndexes group() {
    return new GroupIndexes(system);
  }

  /** The entry of a feed. With feeds off it is a gap, so that no reader misses it silently. */
  public Annex.Entry entry(String feed, StoredChange change) {
    return new Annex.Entry(feed, settings.keepFeed().isZero() ? null : bytes(change));
  }
}
