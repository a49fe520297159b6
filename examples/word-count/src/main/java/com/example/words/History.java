package com.example.words;

import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** The files that this node has counted: an ordinary persistent actor, in the default journal. */
final class History extends EventSourcedBehavior<History.Note, History.Counted, Integer> {

  /** Answered with the number of files so far. */
  record Note(Counted counted, ActorRef<Integer> replyTo) {}

  record Counted(String file, int words) {}

  History() {
    super(PersistenceId.ofUniqueId("history"));
  }

  @Override
  public Integer emptyState() {
    return 0;
  }

  @Override
  public CommandHandler<Note, Counted, Integer> commandHandler() {
    return (files, note) -> Effect().persist(note.counted()).thenReply(note.replyTo(), all -> all);
  }

  @Override
  public EventHandler<Integer, Counted> eventHandler() {
    return (files, counted) -> files + 1;
  }
}
