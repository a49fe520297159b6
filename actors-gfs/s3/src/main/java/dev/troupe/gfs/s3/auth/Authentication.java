package dev.troupe.gfs.s3.auth;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Failure;
import dev.troupe.gfs.s3.wire.S3Request;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Users;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;

/** Finds the user who has signed a request. */
public final class Authentication {
  private final ActorSystem<?> system;
  private final Users users;

  public Authentication(ActorSystem<?> system) {
    this.system = system;
    this.users = Users.get(system);
  }

  /** Without users it takes any key, or none, but a presigned URL still expires. */
  public CompletionStage<Caller> identify(S3Request request, InetAddress client) {
    Optional<Signature> signature = Signature.of(request, Instant.now());
    if (!users.areRequired()) {
      return completedFuture(new Caller(users, Optional.empty(), Optional.empty(), client));
    }
    return verify(
        signature.orElseThrow(() -> S3Error.ACCESS_DENIED.because("the request is not signed")),
        client);
  }

  private CompletionStage<Caller> verify(Signature signature, InetAddress client) {
    Optional<Users.Signer> signer = users.byAccessKey(signature.accessKey());
    if (signer.isEmpty()) {
      return refuse("", client, S3Error.INVALID_ACCESS_KEY.because("no user has this access key"));
    }
    Login login = signer.get().login();
    String secret = signer.get().key().secret();
    return signature.isBy(secret)
        ? completedFuture(new Caller(users, Optional.of(login), signature.chunks(secret), client))
        : refuse(
            login.name(),
            client,
            S3Error.SIGNATURE_MISMATCH.because("the signature is wrong; check the secret key"));
  }

  private CompletionStage<Caller> refuse(String name, InetAddress client, S3Failure failure) {
    Duration delay = users.failed("S3", name, new InetSocketAddress(client, 0));
    return Patterns.after(delay, system, () -> failedFuture(failure));
  }
}
