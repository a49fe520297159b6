package dev.troupe.gfs.webhdfs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.net.http.Bodies;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The forms of the port's answers. */
final class Responses {

  /** Entries of a list that are asked of the master, and held, at a time. */
  static final int PAGE = 500;

  /** Stands for the entries in the frame of {@link #list}; no text of a frame has it. */
  static final String ENTRIES = "<entries>";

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
    return Bodies.first(PAGE, entries.map(JsonNode::toString), system)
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
}
