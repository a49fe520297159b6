package dev.troupe.journal.plugin;

import java.util.function.Function;
import org.apache.pekko.Version;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import scala.PartialFunction;
import scala.collection.immutable.Seq;

/**
 * Checks the internals of Pekko Persistence that the journals use. A missing one would else end the
 * JVM at some later write or recovery.
 */
public final class PersistenceInternals {
  private PersistenceInternals() {}

  @SuppressWarnings("ReturnValueIgnored") // A lookup throws if it finds nothing.
  public static void check() {
    PekkoCheck.check(Version.current());
    try {
      AsyncWriteJournal.class.getMethod("aroundReceive", PartialFunction.class, Object.class);
      AsyncWriteJournal.class.getMethod("preparePersistentBatch", Seq.class);
      Persistence.class.getMethod("adaptersFor", String.class);
      JournalProtocol.ReplayMessages.class.getConstructor(
          long.class, long.class, long.class, String.class, ActorRef.class);
      link(JournalProtocol.ReplayMessages::persistentActor);
      link(JournalProtocol.WriteMessages::persistentActor);
      link(JournalProtocol.DeleteMessagesTo::persistentActor);
      link(JournalProtocol.ReplayedMessage::persistent);
      link(JournalProtocol.ReplayMessagesFailure::new);
      link(ActorRef::isTerminated);
    } catch (ReflectiveOperationException | LinkageError e) {
      throw new IllegalStateException(
          "Troupe's journals cannot run on this version of Pekko; use that of troupe-bom: " + e, e);
    }
  }

  /** The JVM resolves a method when it evaluates a reference to it. */
  private static <T> void link(Function<T, ?> unused) {}
}
