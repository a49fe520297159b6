package dev.troupe.frangipani.sftp;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.journal.Disk;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;
import org.apache.sshd.common.util.GenericUtils;
import org.apache.sshd.common.util.security.SecurityUtils;

/**
 * Private keys in OpenSSH's format, one after the other, with a file of public keys beside them.
 */
final class HostKeyFiles {
  private HostKeyFiles() {}

  static List<KeyPair> read(Path file) throws IOException {
    return parse(file.toString(), Files.readAllBytes(file));
  }

  static List<KeyPair> parse(String origin, byte[] text) throws IOException {
    List<KeyPair> keys = new ArrayList<>();
    try {
      GenericUtils.forEach(
          SecurityUtils.loadKeyPairIdentities(
              null, () -> origin, new ByteArrayInputStream(text), null),
          keys::add);
    } catch (IOException | GeneralSecurityException | RuntimeException e) {
      throw new IOException("cannot use the host key " + origin + ": " + e, e);
    }
    if (keys.isEmpty()) {
      throw new IOException("cannot use the host key " + origin + ": it has no private key");
    }
    return keys;
  }

  static String text(List<KeyPair> keys) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try {
      for (KeyPair key : keys) {
        OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(key, "", null, text);
      }
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException("cannot encode a host key", e);
    }
    return text.toString(UTF_8);
  }

  static void write(Path file, List<KeyPair> keys) throws IOException {
    write(file, text(keys));
  }

  static void write(Path file, String text) throws IOException {
    List<KeyPair> keys = parse("for " + file, text.getBytes(UTF_8));
    Path folder = Files.createDirectories(file.getParent());
    Files.write(
        folder.resolve(file.getFileName() + ".pub"),
        keys.stream().map(key -> PublicKeyEntry.toString(key.getPublic())).toList());
    // Only its owner can read such a file.
    Path draft = Files.createTempFile(folder, file.getFileName().toString(), ".new");
    try {
      Files.writeString(draft, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      Disk.real().syncFolder(folder);
    } finally {
      Files.deleteIfExists(draft);
    }
  }
}
