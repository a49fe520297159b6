package dev.troupe.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.apache.pekko.cluster.Member;

/**
 * A node's name, its data lane and one of its roles. Pekko's gossip spreads them, so no node asks
 * all others: as cluster roles where they are known before the ActorSystem starts, and else as the
 * name of an actor that is registered with the receptionist.
 */
record Announcement(String name, String host, int port, String role) {
  static final ServiceKey<Object> KEY = ServiceKey.create(Object.class, "troupe-node");

  private static final String CLUSTER_ROLE = "lane ";
  private static final String ACTOR = "troupe-node-";

  String asClusterRole() {
    return CLUSTER_ROLE + name + " " + host + " " + port;
  }

  String asActorName() {
    return ACTOR + URLEncoder.encode(name + " " + host + " " + port + " " + role, UTF_8);
  }

  /** One for each of the member's cluster roles; none if no role tells of a lane. */
  static List<Announcement> inRolesOf(Member member) {
    for (String lane : member.getRoles()) {
      if (lane.startsWith(CLUSTER_ROLE)) {
        String where = lane.substring(CLUSTER_ROLE.length());
        return member.getRoles().stream()
            .flatMap(role -> parse(where + " " + role).stream())
            .toList();
      }
    }
    return List.of();
  }

  static Optional<Announcement> inNameOf(ActorRef<?> actor) {
    String name = actor.path().name();
    return name.startsWith(ACTOR)
        ? parse(URLDecoder.decode(name.substring(ACTOR.length()), UTF_8))
        : Optional.empty();
  }

  /** An application's own role may begin like ours. */
  private static Optional<Announcement> parse(String text) {
    String[] words = text.split(" ", 4);
    return words.length == 4 && words[2].matches("\\d{1,5}")
        ? Optional.of(new Announcement(words[0], words[1], Integer.parseInt(words[2]), words[3]))
        : Optional.empty();
  }
}
