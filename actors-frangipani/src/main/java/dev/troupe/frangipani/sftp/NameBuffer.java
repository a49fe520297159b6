package dev.troupe.frangipani.sftp;

import dev.troupe.frangipani.NameBytes;
import java.nio.charset.Charset;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;

/**
 * A message whose names keep their bytes. Replacing those that are not UTF-8 would let one file
 * overwrite another.
 */
final class NameBuffer extends ByteArrayBuffer {
  NameBuffer() {}

  NameBuffer(Buffer request) {
    super(request.array(), request.rpos(), request.available());
  }

  @Override
  public String getString(Charset charset) {
    return NameBytes.decode(getBytes());
  }

  @Override
  public void putString(String text, Charset charset) {
    putBytes(NameBytes.encode(text == null ? "" : text));
  }
}
