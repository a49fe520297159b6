package dev.troupe.gfs.webhdfs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A client that sends exactly the bytes that a test gives it. */
final class Wire implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** An answer, whose head has the status line and the headers. */
  record Answer(String head, String body) {
    int status() {
      return Integer.parseInt(head.substring(9, 12));
    }

    String header(String name) {
      Matcher found = Pattern.compile("(?im)^" + name + ": (.*)$").matcher(head);
      return found.find() ? found.group(1) : "";
    }

    JsonNode json() throws IOException {
      return JSON.readTree(body);
    }

    /** Such as "404 FileNotFoundException". */
    String error() throws IOException {
      return status() + " " + json().at("/RemoteException/exception").asText();
    }
  }

  final Socket socket;

  Wire(WebHdfsServer port) throws IOException {
    this(port, new Socket());
  }

  Wire(WebHdfsServer port, Socket unconnected) throws IOException {
    socket = unconnected;
    socket.setReceiveBufferSize(64 << 10);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port.port()));
    socket.setSoTimeout(60_000);
  }

  /** The head of a request such as "GET /a?op=OPEN". */
  static String head(String request, String... headers) {
    return request.replaceFirst(" ", " " + Request.PREFIX)
        + " HTTP/1.1\r\n"
        + Stream.concat(
                Stream.of(headers),
                Stream.of("Host: localhost")
                    .filter(own -> Stream.of(headers).noneMatch(it -> it.startsWith("Host"))))
            .map(header -> header + "\r\n")
            .collect(Collectors.joining())
        + "\r\n";
  }

  static Answer ask(WebHdfsServer port, String request, String... headers) throws IOException {
    try (Wire wire = new Wire(port)) {
      return wire.send(head(request, headers)).answer();
    }
  }

  static Answer upload(WebHdfsServer port, String request, String body) throws IOException {
    try (Wire wire = new Wire(port)) {
      String length = "Content-Length: " + body.getBytes(UTF_8).length;
      return wire.send(head(request + "&data=true", length) + body).answer();
    }
  }

  Wire send(String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(UTF_8));
    return this;
  }

  /** Leaves the body to be read. */
  Answer answerHead() throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = socket.getInputStream().read();
      if (next < 0) {
        throw new EOFException(head.toString());
      }
      head.append((char) next);
    }
    return new Answer(head.toString(), "");
  }

  /** Of an answer with a Content-Length. */
  Answer answer() throws IOException {
    Answer head = answerHead();
    int length = Integer.parseInt(head.header("Content-Length"));
    return new Answer(head.head(), new String(socket.getInputStream().readNBytes(length), UTF_8));
  }

  /** Reads until the port ends the connection, and counts the bytes. */
  long drain() throws IOException {
    long count = 0;
    byte[] buffer = new byte[64 << 10];
    try {
      for (int got = 0; got >= 0; got = socket.getInputStream().read(buffer)) {
        count += got;
      }
    } catch (SocketException reset) {
      // That is an end too; a timeout is none.
    }
    return count;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
