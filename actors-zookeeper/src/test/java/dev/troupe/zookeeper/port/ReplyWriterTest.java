package dev.troupe.zookeeper.port;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.protocol.Response;
import dev.troupe.zookeeper.protocol.Stat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.MultiResponse;
import org.apache.zookeeper.OpResult;
import org.junit.jupiter.api.Test;

/** Replies of any length leave in short buffers, and ZooKeeper's own reader takes them. */
class ReplyWriterTest {
  private static final Stat STAT = new Stat(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11);
  private static final int LONGEST_PART = 200;

  private static Response anyResult(Random random) {
    int length = random.nextInt(8) == 0 ? random.nextInt(200_000) : random.nextInt(20);
    return switch (random.nextInt(8)) {
      case 0 -> new Response.Failed(ErrorCode.NO_NODE);
      case 1 -> Response.Done.DELETED;
      case 2 -> new Response.Status(STAT);
      case 3 -> new Response.Name("/grüße");
      case 4 -> new Response.Created("/grüße", STAT);
      case 5 -> {
        List<String> names =
            Stream.generate(() -> "ü" + random.nextInt()).limit(length / 10).toList();
        long bytes = names.stream().mapToLong(name -> 4 + name.getBytes(UTF_8).length).sum();
        yield new Response.Names(names, null, 4 + bytes);
      }
      default -> {
        byte[] data = new byte[length];
        random.nextBytes(data);
        yield new Response.Data(length == 0 ? null : data, STAT);
      }
    };
  }

  /** The frame of a reply that begins where a buffer has so many bytes already. */
  private static ByteBuf written(Response response, int before) {
    ReplyWriter writer = new ReplyWriter();
    ByteBuf all = Unpooled.buffer();
    ByteBuf out = Unpooled.buffer().writeZero(before);
    writer.begin(new Reply(1, 2, response), out);
    while (true) {
      assertThat(out.readableBytes()).isLessThan(ReplyWriter.BUFFER_BYTES + LONGEST_PART);
      all.writeBytes(out);
      if (!writer.isWithinReply()) {
        return all.skipBytes(before);
      }
      writer.resume(out.clear());
    }
  }

  @Test
  void eachResultComesWholeAndInItsPlace() throws IOException {
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      List<Response> results =
          Stream.generate(() -> anyResult(random)).limit(random.nextInt(40)).toList();
      ByteBuf frame =
          written(new Response.Results(results), ReplyWriter.BUFFER_BYTES - random.nextInt(500));
      assertThat(frame.readInt()).as("seed %d", seed).isEqualTo(frame.readableBytes());
      MultiResponse read = new MultiResponse();
      read.deserialize(
          BinaryInputArchive.getArchive(
              new ByteBufInputStream(frame.skipBytes(Reply.HEADER_BYTES))),
          "");
      assertThat(frame.readableBytes()).isZero();
      assertThat(read.getResultList()).hasSameSizeAs(results);
      for (int i = 0; i < results.size(); i++) {
        OpResult got = read.getResultList().get(i);
        if (results.get(i) instanceof Response.Data data) {
          assertThat(((OpResult.GetDataResult) got).getData()).isEqualTo(data.data());
          assertThat(((OpResult.GetDataResult) got).getStat().getPzxid()).isEqualTo(11);
        } else if (results.get(i) instanceof Response.Names names) {
          assertThat(((OpResult.GetChildrenResult) got).getChildren()).isEqualTo(names.names());
        }
      }
    }
  }
}
