package dev.troupe.gfs.s3.multipart;

import dev.troupe.gfs.objects.StoredObject;
import dev.troupe.gfs.s3.body.Algorithm;
import dev.troupe.gfs.s3.body.Checksum;
import dev.troupe.gfs.s3.operations.Metadata;
import dev.troupe.gfs.s3.wire.Preconditions;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Failure;
import dev.troupe.gfs.s3.wire.S3Request;
import dev.troupe.gfs.s3.wire.XmlElement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.pekko.util.ByteString;

/** Decides which parts make an object, and which ETag and checksum it gets. */
final class CompletionRules {
  private static final long MIN_PART = 5 << 20;
  private static final Pattern MD5 = Pattern.compile("[0-9a-f]{32}");

  /** A part as the client lists it. */
  record Listed(int number, String etag, List<Checksum> checksums) {}

  private CompletionRules() {}

  static List<Listed> parse(ByteString body) {
    List<Listed> parts =
        XmlElement.parse(body, "CompleteMultipartUpload").all("Part", S3Request.MAX_PARTS).stream()
            .map(CompletionRules::listed)
            .toList();
    for (int at = 1; at < parts.size(); at++) {
      if (parts.get(at).number <= parts.get(at - 1).number) {
        throw S3Error.INVALID_PART_ORDER.because("the parts' numbers must ascend");
      }
    }
    return parts;
  }

  private static Listed listed(XmlElement part) {
    List<Checksum> checksums = new ArrayList<>();
    for (Algorithm algorithm : Algorithm.values()) {
      part.optional(algorithm.element())
          .filter(value -> !value.isEmpty())
          .ifPresent(value -> checksums.add(new Checksum(algorithm, value)));
    }
    String number = part.required("PartNumber").strip();
    return new Listed(
        (int) S3Request.number("PartNumber", number, 1, S3Request.MAX_PARTS),
        Preconditions.unquoted(part.required("ETag")),
        checksums);
  }

  static List<StoredObject> choose(List<Listed> listed, List<StoredObject> stored) {
    Map<Integer, StoredObject> byNumber =
        stored.stream().collect(Collectors.toMap(Upload::numberOf, part -> part));
    List<StoredObject> parts =
        listed.stream().map(it -> matching(it, byNumber.get(it.number))).toList();
    if (parts.stream().limit(parts.size() - 1L).anyMatch(it -> it.file().length() < MIN_PART)) {
      throw S3Error.ENTITY_TOO_SMALL.because("each part but the last needs at least 5 MiB");
    }
    return parts;
  }

  private static StoredObject matching(Listed listed, StoredObject part) {
    if (part == null
        || !part.etag().equals(listed.etag)
        || !Metadata.checksum(part).stream().toList().containsAll(listed.checksums)) {
      throw invalid(listed);
    }
    return part;
  }

  private static S3Failure invalid(Listed part) {
    return S3Error.INVALID_PART.because(
        "part " + part.number + " is missing, or has another ETag or checksum");
  }

  /** The MD5 of the parts' MD5s, and their number. */
  static String etag(List<Listed> parts) {
    List<byte[]> hashes = new ArrayList<>();
    for (Listed part : parts) {
      if (!MD5.matcher(part.etag).matches()) {
        throw invalid(part);
      }
      hashes.add(HexFormat.of().parseHex(part.etag));
    }
    return HexFormat.of().formatHex(Algorithm.MD5.of(hashes)) + "-" + parts.size();
  }

  /** The length of each part, if the last is no longer and the others are equal. */
  static Optional<Long> partSize(List<StoredObject> parts) {
    List<Long> lengths = parts.stream().map(part -> part.file().length()).toList();
    int last = lengths.size() - 1;
    return Set.copyOf(lengths.subList(0, last)).size() == 1 && lengths.get(last) <= lengths.get(0)
        ? Optional.of(lengths.get(0))
        : Optional.empty();
  }

  /** The type that was asked for, or else the algorithm's default. */
  static String checksumType(Optional<Algorithm> algorithm, Optional<String> asked) {
    List<String> possible = algorithm.map(CompletionRules::typesOf).orElse(List.of(""));
    if (!asked.stream().allMatch(possible::contains)) {
      throw S3Error.INVALID_REQUEST.because("the checksum's type does not fit its algorithm");
    }
    return asked.orElse(possible.get(0));
  }

  private static List<String> typesOf(Algorithm algorithm) {
    return switch (algorithm) {
      case CRC32, CRC32C -> List.of(Checksum.COMPOSITE, Checksum.FULL_OBJECT);
      case CRC64NVME -> List.of(Checksum.FULL_OBJECT);
      case MD5, SHA1, SHA256, SHA512 -> List.of(Checksum.COMPOSITE);
    };
  }

  /** Needs only the parts' checksums, not their bytes. */
  static Checksum checksum(Algorithm algorithm, String type, List<StoredObject> parts) {
    List<byte[]> sums = parts.stream().map(part -> sumOf(part, algorithm)).toList();
    if (type.equals(Checksum.COMPOSITE) || !algorithm.isCrc()) {
      return new Checksum(
          algorithm, Checksum.of(algorithm, algorithm.of(sums)).value() + "-" + sums.size());
    }
    byte[] whole = sums.get(0);
    for (int at = 1; at < sums.size(); at++) {
      whole = algorithm.combine(whole, sums.get(at), parts.get(at).file().length());
    }
    return Checksum.of(algorithm, whole);
  }

  private static byte[] sumOf(StoredObject part, Algorithm algorithm) {
    return Metadata.checksum(part)
        .filter(sum -> sum.algorithm() == algorithm)
        .map(sum -> Base64.getDecoder().decode(sum.value()))
        .orElseThrow(() -> S3Error.INVALID_REQUEST.because("a part has no " + algorithm));
  }
}
