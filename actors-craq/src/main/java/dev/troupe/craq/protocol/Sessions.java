package dev.troupe.craq.protocol;

import dev.troupe.craq.Result;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The results of a chain's committed requests that their routers may still repeat. */
public final class Sessions {
  /** The one that has written least recently is forgotten; each start of a node makes a new one. */
  private static final int MAX = 1024;

  public record Saved(long session, long floor, Map<Long, Result> results) {}

  private static final class Session {
    final TreeMap<Long, Result> results = new TreeMap<>();
    long floor;
  }

  private final Map<Long, Session> sessions = new LinkedHashMap<>();

  public Sessions(List<Saved> saved) {
    for (Saved one : saved) {
      Session session = new Session();
      session.floor = one.floor();
      session.results.putAll(one.results());
      sessions.put(one.session(), session);
    }
  }

  public void record(Caller caller, Result result) {
    Session known = sessions.remove(caller.session());
    Session session = known == null ? new Session() : known;
    sessions.put(caller.session(), session);
    session.results.put(caller.number(), result);
    session.floor = Math.max(session.floor, caller.floor());
    while (!session.results.isEmpty() && session.results.firstKey() < session.floor) {
      session.results.pollFirstEntry();
    }
    if (sessions.size() > MAX) {
      sessions.remove(sessions.keySet().iterator().next());
    }
  }

  /** Whether this is a late copy of a call that its router has ended. */
  public boolean isOver(Caller caller) {
    Session session = sessions.get(caller.session());
    return session != null && caller.number() < session.floor;
  }

  /** Null if there is none. */
  public Result result(Caller caller) {
    Session session = sessions.get(caller.session());
    return session == null ? null : session.results.get(caller.number());
  }

  public List<Saved> save() {
    List<Saved> saved = new ArrayList<>();
    sessions.forEach(
        (id, session) -> saved.add(new Saved(id, session.floor, new TreeMap<>(session.results))));
    return saved;
  }
}
