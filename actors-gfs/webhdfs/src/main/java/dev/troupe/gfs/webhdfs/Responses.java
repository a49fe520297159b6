package dev.troupe.gfs.webhdfs;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The forms of the port's answers. */
final class Responses {

  /** Entries of a list that are asked of the master, and held, at a time. */
  static final int PAGE = 500;

  /** Stands for the entries in the frame of {@link #list}; no text of a frame has it. */
  static final String ENTRIES = "<entries>";

  private static final int SLICE = 64 << 10;

  private Responses() {}

  static HttpResponse json(String key, Object value) {
    return json(HdfsJson.object().putPOJO(key, value).toString());
  }

  private static HttpResponse json(String text) {
    return HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, text);
  }

  static HttpResponse bool(boolean value) {
    return json("boolean", value);
  }

  static HttpResponse empty() {
    return HttpResponse.create().withEntity(ContentTypes.APPLICATION_OCTET_STREAM, new byte[0]);
  }

  /** A list of any length. A failure within its first page still becomes the protocol's error. */
  static CompletionStage<HttpResponse> list(
      String key, JsonNode frame, Source<? extends JsonNode, ?> entries, ActorSystem<?> system) {
    String[] ends = HdfsJson.object().set(key, frame).toString().split('"' + ENTRIES + '"', 2);
    String begin = ends[0] + "[";
    String end = "]" + ends[1];
    return first(PAGE, entries.map(JsonNode::toString), system)
        .thenApply(
            split -> {
              String head = begin + String.join(",", split.first());
              if (split.first().size() < PAGE) {
                return json(head + end);
              }
              Source<ByteString, ?> text =
                  Source.single(head)
                      .concat(
                          split.second().grouped(PAGE).map(page -> "," + String.join(",", page)))
                      .concat(Source.single(end))
                      .map(ByteString::fromString);
              return HttpResponse.create()
                  .withEntity(HttpEntities.createChunked(ContentTypes.APPLICATION_JSON, text));
            });
  }

  /**
   * At least one byte. It waits for the first, so that a lost chunk gives the protocol's error.
   *
   * @param released runs once, when the answer holds no piece any more, but a few slices at most
   */
  static CompletionStage<HttpResponse> bytes(
      long length, Source<ByteString, ?> bytes, Runnable released, ActorSystem<?> system) {
    Source<ByteString, ?> sliced =
        bytes
            .mapConcat(Responses::slices)
            .<ByteString>map(ByteString::compact)
            .watchTermination(
                (none, end) ->
                    end.whenCompleteAsync((done, failure) -> released.run(), Runnable::run));
    return first(1, sliced, system)
        .thenApply(split -> Source.from(split.first()).concat(split.second()))
        .thenApply(all -> HttpEntities.create(ContentTypes.APPLICATION_OCTET_STREAM, length, all))
        .thenApply(entity -> HttpResponse.create().withEntity(entity));
  }

  /** Each stage on the way to the socket holds an element. Until compacted, it keeps its piece. */
  private static List<ByteString> slices(ByteString piece) {
    return IntStream.iterate(0, at -> at < piece.size(), at -> at + SLICE)
        .mapToObj(at -> piece.slice(at, at + SLICE))
        .toList();
  }

  /** Pekko cancels the rest after some seconds, if the client has left and nobody reads it. */
  private static <T> CompletionStage<Pair<List<T>, Source<T, NotUsed>>> first(
      int count, Source<T, ?> all, ActorSystem<?> system) {
    return plain(all.prefixAndTail(count).runWith(Sink.head(), system), system);
  }

  /** Pekko's own stages start a thread for each further step, on two processors or fewer. */
  private static <T> CompletionStage<T> plain(CompletionStage<T> stage, ActorSystem<?> system) {
    return completedFuture(stage).thenComposeAsync(same -> same, system.executionContext());
  }
}
