package dev.troupe.bench.network;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;

/**
 * What a client of a cluster of {@code init} needs.
 *
 * @param authority the PEM file that {@code tls} trusts
 */
public record Login(String user, String secret, Path authority, SSLContext tls) {

  static Login ofAdministrator(Path folder) throws IOException {
    String[] line = Files.readString(folder.resolve("admin.user")).strip().split(":", 2);
    Path authority = folder.resolve("ca.pem");
    var trusting =
        SslContextBuilder.forClient().sslProvider(SslProvider.JDK).trustManager(authority.toFile());
    return new Login(line[0], line[1], authority, ((JdkSslContext) trusting.build()).context());
  }
}
