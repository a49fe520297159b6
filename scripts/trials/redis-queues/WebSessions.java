import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.data.redis.config.annotation.web.http.EnableRedisHttpSession;
import org.springframework.session.data.redis.config.annotation.web.http.EnableRedisIndexedHttpSession;
import org.springframework.session.events.AbstractSessionEvent;
import org.springframework.session.events.SessionCreatedEvent;
import org.springframework.session.events.SessionDeletedEvent;
import org.springframework.session.events.SessionExpiredEvent;

/**
 * Two servers of a web application with Spring Session: "produce" logs users in, and "work" must
 * find their sessions. The second argument is "default" or "indexed". clients.py describes the files.
 */
public final class WebSessions {
  private static final String USER = FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME;

  @EnableRedisHttpSession
  static class Default {}

  @EnableRedisIndexedHttpSession
  static class Indexed {}

  private final Map<Class<?>, Set<String>> expected = idsByEvent();
  private final Map<Class<?>, Set<String>> heard = idsByEvent();
  private final SessionRepository<Session> sessions;
  private final boolean indexed;

  @SuppressWarnings("unchecked")
  private WebSessions(boolean indexed) {
    this.indexed = indexed;
    int port = Integer.parseInt(System.getenv("PORT"));
    var context = new AnnotationConfigApplicationContext();
    context.registerBean(
        LettuceConnectionFactory.class, () -> new LettuceConnectionFactory("127.0.0.1", port));
    context.register(indexed ? Indexed.class : Default.class);
    context.addApplicationListener((ApplicationListener<ApplicationEvent>) this::hear);
    context.refresh();
    sessions = context.getBean(SessionRepository.class);
  }

  public static void main(String[] args) {
    int status = 0;
    try {
      var server = new WebSessions(args[1].equals("indexed"));
      if (args[0].equals("produce")) {
        server.produce();
      } else {
        server.work();
      }
    } catch (Exception e) {
      e.printStackTrace();
      status = 1;
    }
    System.exit(status); // Spring's threads would keep the JVM alive.
  }

  private static Map<Class<?>, Set<String>> idsByEvent() {
    return Map.of(
        SessionCreatedEvent.class, ConcurrentHashMap.newKeySet(),
        SessionDeletedEvent.class, ConcurrentHashMap.newKeySet(),
        SessionExpiredEvent.class, ConcurrentHashMap.newKeySet());
  }

  private void hear(ApplicationEvent event) {
    if (event instanceof AbstractSessionEvent about) {
      heard.get(about.getClass()).add(about.getSessionId());
    }
  }

  private void produce() throws IOException, InterruptedException {
    for (int number = 0; !Files.exists(Path.of("stop")); number++) {
      try {
        note("acknowledged", logIn("user-" + number));
        if (indexed) {
          visitBriefly(number % 2 == 0);
        }
      } catch (RuntimeException e) {
        note("errors", (e.getCause() == null ? e : e.getCause()).toString());
      }
      Thread.sleep(40);
    }
    if (indexed) {
      checkEvents();
    }
  }

  /** A login changes the id, as Spring Security does against fixation. */
  private String logIn(String user) {
    Session session = sessions.createSession();
    sessions.save(session);
    expected.get(SessionCreatedEvent.class).add(session.getId());
    session.changeSessionId();
    session.setAttribute(USER, user);
    sessions.save(session);
    return session.getId() + " " + user;
  }

  private void visitBriefly(boolean logsOut) {
    Session session = sessions.createSession();
    if (!logsOut) {
      session.setMaxInactiveInterval(Duration.ofSeconds(3));
    }
    sessions.save(session);
    if (logsOut) {
      sessions.deleteById(session.getId());
    }
    Class<?> event = logsOut ? SessionDeletedEvent.class : SessionExpiredEvent.class;
    expected.get(event).add(session.getId());
  }

  private void checkEvents() throws IOException, InterruptedException {
    // Beyond a minute, at which Spring itself touches the keys that are due.
    long deadline = System.nanoTime() + Duration.ofSeconds(75).toNanos();
    for (Class<?> event :
        List.of(SessionCreatedEvent.class, SessionDeletedEvent.class, SessionExpiredEvent.class)) {
      Set<String> ids = expected.get(event);
      while (!heard.get(event).containsAll(ids) && System.nanoTime() < deadline) {
        Thread.sleep(100);
      }
      long arrived = ids.stream().filter(heard.get(event)::contains).count();
      String verdict = arrived > 0 && arrived == ids.size() ? "ok" : "FAILED";
      note("checks", "%s %d of %d %ss".formatted(verdict, arrived, ids.size(), event.getSimpleName()));
    }
  }

  private void work() throws IOException, InterruptedException {
    Set<String> done = new HashSet<>(lines("done"));
    while (true) {
      for (String line : lines("acknowledged")) {
        try {
          if (!done.contains(line) && finds(line.split(" ")[0], line.split(" ")[1])) {
            done.add(line);
            note("done", line);
          }
        } catch (RuntimeException e) {
          System.err.println(e); // The next round asks again, as a user would.
        }
      }
      Thread.sleep(100);
    }
  }

  private boolean finds(String id, String user) {
    Session session = sessions.findById(id);
    return session != null
        && user.equals(session.getAttribute(USER))
        && (!(sessions instanceof FindByIndexNameSessionRepository<?> index)
            || index.findByPrincipalName(user).containsKey(id));
  }

  private static List<String> lines(String file) throws IOException {
    String text = Files.exists(Path.of(file)) ? Files.readString(Path.of(file)) : "";
    return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
  }

  private static void note(String file, String line) throws IOException {
    String text = line.replace('\n', ' ') + "\n";
    Files.writeString(Path.of(file), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }
}
