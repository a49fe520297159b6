package dev.troupe.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Issues certificates by the JDK's keytool, as PEM files in a folder of its own. */
record Authority(Path folder) {

  private static final String RSA = "-keyalg RSA -keysize 2048";
  private static final String EC = "-keyalg EC -groupname secp256r1";
  private static final String PASSWORD = "only for this test";

  static Authority in(Path folder, String name) throws Exception {
    Authority authority = new Authority(Files.createDirectories(folder));
    authority.keytool("-genkeypair -alias ca -ext bc:c -dname CN=" + name + " " + EC);
    return authority;
  }

  /** A certificate for a process of this name, and its key. */
  LaneSettings.Tls issue(String name) throws Exception {
    return issue(name, name, RSA);
  }

  /** Likewise with another kind of key, as options of keytool. */
  LaneSettings.Tls issue(String alias, String name, String key) throws Exception {
    keytool("-genkeypair -alias " + alias + " -dname CN=" + name + " -signer ca " + key);
    return files(alias);
  }

  /** The authority's own certificate, for a process with its name. */
  LaneSettings.Tls own() throws Exception {
    return files("ca");
  }

  private LaneSettings.Tls files(String name) throws Exception {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store())) {
      keys.load(in, PASSWORD.toCharArray());
    }
    byte[] key = keys.getKey(name, PASSWORD.toCharArray()).getEncoded();
    return new LaneSettings.Tls(
        pem(name + ".pem", "CERTIFICATE", keys.getCertificate(name).getEncoded()),
        pem(name + ".key", "PRIVATE KEY", key),
        pem("ca.pem", "CERTIFICATE", keys.getCertificate("ca").getEncoded()));
  }

  private Path store() {
    return folder.resolve("keys.p12");
  }

  private Path pem(String file, String kind, byte[] content) throws IOException {
    String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return Files.writeString(
        folder.resolve(file),
        "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(kind, text, kind));
  }

  private void keytool(String arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-J-XX:+UseSerialGC", "-J-XX:TieredStopAtLevel=1"));
    for (String part : List.of("keyPbe", "certPbe", "mac")) { // the store guards no secret
      command.add("-J-Dkeystore.pkcs12." + part + "IterationCount=1");
    }
    command.addAll(List.of(arguments.split(" ")));
    command.addAll(List.of("-validity", "2"));
    command.addAll(List.of("-keystore", store().toString(), "-storepass", PASSWORD));
    Path said = folder.resolve("said.txt");
    int status =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(said.toFile())
            .start()
            .waitFor();
    assertThat(status).as(Files.readString(said)).isZero();
  }
}
