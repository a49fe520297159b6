package dev.troupe.gfs.objects;

import dev.troupe.gfs.common.Packer;
import dev.troupe.gfs.common.Unpacker;
import java.util.Map;
import java.util.TreeMap;

/**
 * The metadata that are published with an object's bytes. Each byte takes space in the master's
 * heap.
 *
 * @param etag without quotes; if it is empty, the object gets one from its file's id and length
 * @param ofBytes such as checksums; an append or truncation clears these and the ETag
 * @param headers such as the content type and the user's metadata, which stay
 */
public record ObjectMetadata(
    String etag, Map<String, String> ofBytes, Map<String, String> headers) {
  /** Those of a file that was not put as an object. */
  public static final ObjectMetadata NONE = new ObjectMetadata("", Map.of(), Map.of());

  /** More are refused as {@code METADATA_TOO_LARGE}. S3 allows as much for all headers of a PUT. */
  public static final int MAX_BYTES = 8 << 10;

  /** The part that still holds when the bytes have changed. */
  public ObjectMetadata afterChange() {
    return new ObjectMetadata("", Map.of(), headers);
  }

  /**
   * The stored form. The headers come first, since a page stores once what neighbours begin with.
   */
  public byte[] pack() {
    return pack(pack(new Packer(), headers), ofBytes).text(etag).toBytes();
  }

  private static Packer pack(Packer out, Map<String, String> map) {
    out.number(map.size());
    new TreeMap<>(map).forEach((name, value) -> out.text(name).text(value));
    return out;
  }

  /** Reads the stored form; null stands for {@link #NONE}. */
  public static ObjectMetadata unpack(byte[] packed) {
    if (packed == null) {
      return NONE;
    }
    Unpacker in = new Unpacker(packed);
    Map<String, String> headers = unpack(in);
    Map<String, String> ofBytes = unpack(in);
    return new ObjectMetadata(in.text(), ofBytes, headers);
  }

  private static Map<String, String> unpack(Unpacker in) {
    int size = in.count();
    Map<String, String> map = size == 0 ? Map.of() : new TreeMap<>();
    for (int i = 0; i < size; i++) {
      map.put(in.text(), in.text());
    }
    return map;
  }

  /** Cuts a stored form down to its ETag. */
  static byte[] onlyEtag(byte[] packed) {
    Unpacker in = new Unpacker(packed);
    skipMap(in);
    skipMap(in);
    return new Packer().number(0).number(0).copy(packed, in.position(), packed.length).toBytes();
  }

  private static void skipMap(Unpacker in) {
    for (int texts = 2 * in.count(); texts > 0; texts--) {
      in.skip(in.count());
    }
  }
}
