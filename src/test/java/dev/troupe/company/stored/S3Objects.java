package dev.troupe.company.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An object with its metadata, and a multipart upload that the kill interrupts. */
final class S3Objects implements Subject {
  private static final Pattern UPLOAD_ID = Pattern.compile("<UploadId>(.*?)</UploadId>");
  private static final String UPLOADED = "/bucket-late/uploaded";

  /** The MD5 of "hello", in quotes. */
  private static final String ETAG = "\"5d41402abc4b2a76b9719d911017c592\"";

  @Override
  public int firstFormat() {
    return 4;
  }

  @Override
  public boolean isInBackups(int format) {
    return true;
  }

  @Override
  public void write(Node node, String round) throws IOException {
    curl(node, "/bucket-" + round, "-XPUT");
    curl(
        node,
        "/bucket-" + round + "/in/object",
        "-XPUT",
        "-dhello",
        "-HContent-Type: text/x-greeting",
        "-Hx-amz-meta-round: " + round);
  }

  @Override
  public void check(Node node, String round) throws IOException {
    assertThat(curl(node, "/bucket-" + round + "/in/object", "--include"))
        .containsIgnoringCase("content-type: text/x-greeting")
        .containsIgnoringCase("x-amz-meta-round: " + round)
        .contains(ETAG)
        .endsWith("\r\n\r\nhello");
  }

  @Override
  public void leaveUnfinished(Node node) throws IOException {
    String id = uploadId(curl(node, UPLOADED + "?uploads=", "-XPOST"));
    curl(node, UPLOADED + "?partNumber=1&uploadId=" + id, "-XPUT", "-dhello");
    Files.writeString(node.note("upload-id"), id);
  }

  @Override
  public void checkAfterKill(Node node) throws IOException {
    String id = Files.readString(node.note("upload-id"));
    String part = "<Part><PartNumber>1</PartNumber><ETag>" + ETAG + "</ETag></Part>";
    String parts = "<CompleteMultipartUpload>" + part + "</CompleteMultipartUpload>";
    curl(node, UPLOADED + "?uploadId=" + id, "-HContent-Type: text/xml", "-d" + parts);
    assertThat(curl(node, UPLOADED)).isEqualTo("hello");
  }

  private static String uploadId(String answer) {
    Matcher id = UPLOAD_ID.matcher(answer);
    assertThat(id.find()).as(answer).isTrue();
    return id.group(1);
  }

  private static String curl(Node node, String target, String... options) throws IOException {
    String key =
        node.troupe("users", "s3-key", node.note(EARLY + ".user"))
            .replaceAll("(?s).*_ID=(\\S+).*_KEY=(\\S+).*", "$1:$2");
    int port = node.cluster().status().at("/nodes/0/ports/s3").asInt();
    List<String> command = new ArrayList<>(List.of("curl", "-sS", "--fail-with-body"));
    command.addAll(List.of("--noproxy", "*", "--aws-sigv4", "aws:amz:us-east-1:s3", "-u", key));
    command.add("-Hx-amz-content-sha256: UNSIGNED-PAYLOAD");
    command.addAll(List.of(options));
    command.add("http://127.0.0.1:" + port + target);
    return Cli.start(new ProcessBuilder(command)).await().expect(0).out();
  }
}
