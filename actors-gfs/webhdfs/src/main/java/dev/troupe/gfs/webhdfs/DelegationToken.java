package dev.troupe.gfs.webhdfs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Optional;

/**
 * A token as Hadoop writes it into URLs: identifier, password, kind and service, each behind its
 * length. Lengths up to 127 take one byte, and this class knows no others.
 */
record DelegationToken(String user, byte[] password) {

  /** No renewer and no real user; then issued, end, number and key, each 0. */
  private static final int REST_OF_IDENTIFIER = 6;

  String encode(String kind, String service) {
    ByteArrayOutputStream identifier = new ByteArrayOutputStream();
    identifier.write(0); // its version
    write(identifier, user.getBytes(UTF_8));
    identifier.writeBytes(new byte[REST_OF_IDENTIFIER]);
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    write(all, identifier.toByteArray());
    write(all, password);
    write(all, kind.getBytes(UTF_8));
    write(all, service.getBytes(UTF_8));
    return Base64.getUrlEncoder().withoutPadding().encodeToString(all.toByteArray());
  }

  private static void write(ByteArrayOutputStream out, byte[] field) {
    if (field.length > Byte.MAX_VALUE) {
      throw RemoteException.badParameter(
          "service", "it or the user's name is too long for a token");
    }
    out.write(field.length);
    out.writeBytes(field);
  }

  static Optional<DelegationToken> decode(String text) {
    try {
      ByteBuffer all = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
      ByteBuffer identifier = ByteBuffer.wrap(read(all));
      identifier.get(); // its version
      return Optional.of(new DelegationToken(new String(read(identifier), UTF_8), read(all)));
    } catch (IllegalArgumentException | BufferUnderflowException malformed) {
      return Optional.empty();
    }
  }

  private static byte[] read(ByteBuffer in) {
    byte[] field = new byte[Byte.toUnsignedInt(in.get())];
    in.get(field);
    return field;
  }
}
