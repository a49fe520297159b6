package dev.troupe.zookeeper.port;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.users.Verifier;
import java.util.Random;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import org.junit.jupiter.api.Test;

class DigestResponseTest {
  private static final Verifier RIGHT = Verifier.of("ann", "secret");
  private static final Verifier WRONG = Verifier.of("ann", "other");

  private static byte[] challenge(int nonce) {
    return ("realm=\"zk-sasl-md5\",nonce=\"" + nonce + "\",charset=utf-8,algorithm=md5-sess")
        .getBytes(UTF_8);
  }

  private static void answer(Callback[] callbacks) {
    for (Callback callback : callbacks) {
      if (callback instanceof RealmCallback realm) {
        realm.setText(realm.getDefaultText());
      } else if (callback instanceof NameCallback name) {
        name.setName("ann");
      } else if (callback instanceof PasswordCallback password) {
        password.setPassword("secret".toCharArray());
      }
    }
  }

  @Test
  void theJdksClientProvesOnlyItsSecretAndOnlyOnce() throws SaslException {
    for (int seed = 0; seed < 100; seed++) {
      var client =
          Sasl.createSaslClient(
              new String[] {"DIGEST-MD5"},
              seed % 2 == 0 ? null : "ann",
              "zookeeper",
              "zk-sasl-md5",
              null,
              DigestResponseTest::answer);
      byte[] sent = client.evaluateChallenge(challenge(seed));
      DigestResponse response = new DigestResponse(challenge(seed), sent);

      assertThat(response.user()).isEqualTo("ann");
      assertThat(response.proves(WRONG)).isFalse();
      assertThat(response.proves(RIGHT)).isTrue();
      client.evaluateChallenge(response.serverProof());
      assertThat(client.isComplete()).isTrue();
      assertThat(new DigestResponse(challenge(seed + 1), sent).proves(RIGHT)).isFalse();

      Random random = new Random(seed);
      sent[random.nextInt(sent.length)] = (byte) "\",=\0\\".charAt(random.nextInt(5));
      assertThat(new DigestResponse(challenge(seed), sent).proves(WRONG)).isFalse();
    }
  }
}
