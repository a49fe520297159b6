package dev.troupe.gfs.s3.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Failure;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;

/**
 * Decodes the aws-chunked framing. It holds only a line, and passes a chunk's bytes on before it
 * has checked their signature, so nothing may be published before {@link #finish}.
 */
final class AwsChunked {
  private static final int MAX_LINE = 256;
  private static final int MAX_TRAILER_LINES = 8;
  private static final String TRAILER_SIGNATURE = "x-amz-trailer-signature";
  private static final Pattern HEADER =
      Pattern.compile("(\\p{XDigit}{1,15})(?:;chunk-signature=(\\p{XDigit}{64}))?\r");

  private enum State {
    HEADER,
    DATA,
    END_OF_DATA,
    TRAILER
  }

  private final Optional<ChunkSignatures> signatures;
  private final Digest sha256 = Algorithm.SHA256.start();
  private final StringBuilder line = new StringBuilder();
  private final Map<String, String> trailer = new TreeMap<>();
  private State state = State.HEADER;
  private String signature = "";
  private long left;
  private int trailerLines;

  AwsChunked(Optional<ChunkSignatures> signatures) {
    this.signatures = signatures;
  }

  /** The data among the body's next bytes. */
  ByteString decode(ByteString bytes) {
    ByteStringBuilder data = new ByteStringBuilder();
    for (int at = 0; at < bytes.size(); ) {
      if (state == State.DATA) {
        ByteString slice = bytes.slice(at, (int) Math.min(bytes.size(), at + left));
        signatures.ifPresent(any -> sha256.update(slice));
        data.append(slice);
        at += slice.size();
        left -= slice.size();
        state = left == 0 ? State.END_OF_DATA : State.DATA;
      } else {
        onFraming((char) (bytes.apply(at++) & 0xFF));
      }
    }
    return data.result();
  }

  private void onFraming(char next) {
    if (next == '\n') {
      state = onLine(line.toString());
      line.setLength(0);
    } else if (line.append(next).length() > MAX_LINE) {
      throw broken("a line is too long");
    }
  }

  private State onLine(String text) {
    return switch (state) {
      case HEADER -> onHeader(text);
      case TRAILER -> onTrailer(text.strip());
      case DATA, END_OF_DATA -> {
        if (!text.equals("\r")) {
          throw broken("a chunk is longer than it says");
        }
        verifyChunk();
        yield State.HEADER;
      }
    };
  }

  private State onHeader(String text) {
    Matcher header = HEADER.matcher(text);
    if (!header.matches()) {
      throw broken("a chunk does not begin with its size");
    }
    left = Long.parseLong(header.group(1), 16);
    signature = Objects.requireNonNullElse(header.group(2), "");
    if (left > 0) {
      return State.DATA;
    }
    verifyChunk();
    return State.TRAILER;
  }

  private void verifyChunk() {
    signatures.ifPresent(chain -> chain.verifyChunk(sha256.finish(), signature));
  }

  /** MinIO's clients put empty lines between the trailer's fields. */
  private State onTrailer(String text) {
    String[] field = text.split(":", 2);
    if (++trailerLines > MAX_TRAILER_LINES || (field.length < 2 && !text.isEmpty())) {
      throw S3Error.MALFORMED_TRAILER.because("there is more than a trailer behind the last chunk");
    } else if (field.length == 2) {
      trailer.put(field[0].toLowerCase(Locale.ROOT), field[1].strip());
    }
    return State.TRAILER;
  }

  /** The fields of the trailer, once the body has ended. */
  Map<String, String> finish() {
    if (state != State.TRAILER || !line.isEmpty()) {
      throw broken("it ends early");
    }
    String signed = Objects.requireNonNullElse(trailer.remove(TRAILER_SIGNATURE), "");
    if (signatures.isPresent() && !trailer.isEmpty()) {
      trailer.forEach((name, value) -> sha256.update(UTF_8.encode(name + ":" + value + "\n")));
      signatures.get().verifyTrailer(sha256.finish(), signed);
    }
    return trailer;
  }

  private static S3Failure broken(String why) {
    return S3Error.INCOMPLETE_BODY.because("the aws-chunked body is broken: " + why);
  }
}
