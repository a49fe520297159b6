package dev.troupe.gfs.s3.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(60)
class ResponsesTest {

  @Test
  void slowWorkSendsWhiteSpaceAndThenItsError() {
    Config local =
        ConfigFactory.parseString("pekko.actor.provider = local")
            .withFallback(ConfigFactory.load());
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "responses", local);
    try {
      CompletableFuture<XmlWriter> work = new CompletableFuture<>();
      Sink<ByteString, CompletionStage<ByteString>> failingAtASpace =
          Sink.reduce(
              (sent, next) -> {
                work.completeExceptionally(Preconditions.failed());
                return sent.concat(next);
              });
      ByteString body =
          Responses.patiently(work, Duration.ofMillis(10), system)
              .thenCompose(
                  answer -> answer.entity().getDataBytes().runWith(failingAtASpace, system))
              .toCompletableFuture()
              .join();

      assertThat(body.utf8String()).contains(" <Error>");
      assertThat(XmlElement.parse(body, "Error").required("Code")).isEqualTo("PreconditionFailed");
    } finally {
      system.terminate();
    }
  }
}
