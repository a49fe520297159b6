package dev.troupe.raft.redis.feed;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.Glob;
import dev.troupe.raft.kv.Resp;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The subscribers of a node. Safe for any thread. */
public final class Topics {
  private final Map<Topic, Set<Subscriber>> channels = new ConcurrentHashMap<>();
  private final Map<Topic, Set<Subscriber>> patterns = new ConcurrentHashMap<>();

  public boolean isEmpty() {
    return channels.isEmpty() && patterns.isEmpty();
  }

  public void add(Topic topic, Subscriber subscriber) {
    (topic.isPattern() ? patterns : channels)
        .compute(
            topic,
            (same, known) -> {
              Set<Subscriber> all = known == null ? ConcurrentHashMap.newKeySet(1) : known;
              all.add(subscriber);
              return all;
            });
  }

  public void remove(Topic topic, Subscriber subscriber) {
    (topic.isPattern() ? patterns : channels)
        .computeIfPresent(
            topic, (same, all) -> all.remove(subscriber) && all.isEmpty() ? null : all);
  }

  public int channels() {
    return channels.size();
  }

  /** The subscribers of each topic that a question of the {@link Census} is about. */
  public Map<String, Long> count(List<String> question) {
    Stream<Topic> topics =
        switch (question.get(0)) {
          case Census.NUMSUB ->
              question.stream().skip(1).distinct().map(name -> new Topic(name, false));
          case Census.CHANNELS -> {
            Glob glob = new Glob(question.get(1).getBytes(ISO_8859_1));
            yield channels.keySet().stream().filter(topic -> glob.matches(topic.bytes()));
          }
          default -> patterns.keySet().stream();
        };
    return topics.collect(
        Collectors.toMap(Topic::name, topic -> (long) subscribers(topic), Math::max));
  }

  public int patterns() {
    return patterns.size();
  }

  List<Topic> all() {
    return Stream.concat(channels.keySet().stream(), patterns.keySet().stream()).toList();
  }

  int subscribers(Topic topic) {
    return of(topic).size();
  }

  /** How many a message on the channel reaches, also by patterns. */
  public long receivers(byte[] channel) {
    return isEmpty() ? 0 : matching(channel).mapToLong(this::subscribers).sum();
  }

  private Set<Subscriber> of(Topic topic) {
    return (topic.isPattern() ? patterns : channels).getOrDefault(topic, Set.of());
  }

  private Stream<Topic> matching(byte[] channel) {
    return Stream.concat(
        Stream.of(new Topic(new String(channel, ISO_8859_1), false)).filter(channels::containsKey),
        patterns.keySet().stream().filter(pattern -> new Glob(pattern.bytes()).matches(channel)));
  }

  public void deliver(byte[] channel, byte[] message) {
    matching(channel)
        .forEach(
            topic -> {
              List<byte[]> words =
                  topic.isPattern()
                      ? List.of(
                          Resp.bulk("pmessage"),
                          Resp.bulk(topic.bytes()),
                          Resp.bulk(channel),
                          Resp.bulk(message))
                      : List.of(Resp.bulk("message"), Resp.bulk(channel), Resp.bulk(message));
              byte[] resp3 = Resp.push(words);
              byte[] resp2 = Resp.array(words);
              of(topic).forEach(subscriber -> subscriber.onMessage(topic, resp3, resp2));
            });
  }

  void tellOfGap() {
    Stream.concat(channels.values().stream(), patterns.values().stream())
        .flatMap(Set::stream)
        .distinct()
        .forEach(Subscriber::onGap);
  }
}
