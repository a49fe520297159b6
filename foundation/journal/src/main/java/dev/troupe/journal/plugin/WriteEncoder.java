package dev.troupe.journal.plugin;

import dev.troupe.journal.EventTooLargeException;
import dev.troupe.journal.stream.Annexed;
import dev.troupe.journal.stream.EventBytes;
import dev.troupe.journal.stream.EventCodec;
import dev.troupe.journal.stream.EventPointer;
import dev.troupe.journal.stream.Operation;
import dev.troupe.journal.stream.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import scala.jdk.javaapi.CollectionConverters;

/** Makes of one atomic write the operations that store it: its events, then their index entries. */
final class WriteEncoder {
  private final EventCodec codec;
  private final long mostBytes;
  private final String setting;

  WriteEncoder(EventCodec codec, long mostBytes, String setting) {
    this.codec = codec;
    this.mostBytes = mostBytes;
    this.setting = setting;
  }

  /** Throws if the write can never be stored. */
  List<Operation.Write> encode(AtomicWrite write, long skipped, long nowMillis) {
    List<EventBytes> events = new ArrayList<>(write.size());
    Map<String, List<EventBytes>> tags = new TreeMap<>();
    long bytes = 0;
    byte[] annex = null;
    for (PersistentRepr given : CollectionConverters.asJava(write.payload())) {
      PersistentRepr event = given;
      if (given.payload() instanceof Annexed annexed) {
        annex = annexed.annex();
        event = given.withPayload(annexed.event());
      }
      EventBytes encoded =
          codec.encode(untagged(event, tags), events.isEmpty() ? skipped : 0, nowMillis);
      events.add(encoded);
      bytes += encoded.length();
      requireFits(bytes); // before the rest takes the heap
    }
    byte[] id = Streams.events(write.persistenceId());
    List<Operation.Write> all = new ArrayList<>(2);
    all.add(new Operation.Write(id, write.lowestSequenceNr(), events, skipped));
    if (write.lowestSequenceNr() - skipped == 1) {
      all.add(Operation.Write.next(Streams.ids(), List.of(EventBytes.of(id))));
    }
    tags.forEach((tag, pointers) -> all.add(Operation.Write.next(Streams.tag(tag), pointers)));
    if (annex != null) {
      all.add(Operation.Write.next(Streams.annex(), List.of(EventBytes.of(annex))));
    }
    requireFits(Operation.encodedBytes(all));
    return all;
  }

  private static PersistentRepr untagged(PersistentRepr event, Map<String, List<EventBytes>> tags) {
    if (!(event.payload() instanceof Tagged tagged)) {
      return event;
    }
    EventBytes pointer = new EventPointer(event.persistenceId(), event.sequenceNr()).encode();
    for (String tag : CollectionConverters.asJava(tagged.tags())) {
      tags.computeIfAbsent(tag, first -> new ArrayList<>()).add(pointer);
    }
    return event.withPayload(tagged.payload());
  }

  private void requireFits(long bytes) {
    if (bytes > mostBytes) {
      throw new EventTooLargeException(bytes, mostBytes, setting);
    }
  }
}
