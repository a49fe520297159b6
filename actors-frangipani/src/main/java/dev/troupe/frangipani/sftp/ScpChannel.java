package dev.troupe.frangipani.sftp;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.frangipani.NameBytes;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.apache.sshd.scp.common.ScpFileOpener;
import org.apache.sshd.scp.common.ScpHelper;
import org.apache.sshd.scp.common.ScpSourceStreamResolver;
import org.apache.sshd.scp.common.helpers.ScpAckInfo;
import org.apache.sshd.scp.common.helpers.ScpReceiveDirCommandDetails;
import org.apache.sshd.scp.common.helpers.ScpTimestampCommandDetails;
import org.apache.sshd.server.command.AbstractCommandSupport;

/**
 * One run of the old protocol of scp. An upload is synced before the client gets the exit status.
 */
final class ScpChannel extends AbstractCommandSupport {
  private static final int BUFFER = 64 << 10;
  private static final String ONLY_UTF_8 = "A name must be UTF-8 for scp -O, but not for sftp: ";

  private final ScpRequest request;
  private final FrangipaniFileSystem files;
  private final Path home;
  private final boolean syncs;

  ScpChannel(ScpRequest request, FrangipaniFileSystem files, Path home, boolean syncs) {
    super("scp", null);
    this.home = home;
    this.request = request;
    this.files = files;
    this.syncs = syncs;
  }

  @Override
  public void run() {
    int status = 1;
    try {
      if (request.has('t')) {
        receive();
      } else {
        new Transfer(() -> {})
            .send(List.of(request.path()), request.has('r'), request.has('p'), BUFFER);
      }
      status = 0;
    } catch (IOException | RuntimeException e) {
      report(Failures.text(e));
    } finally {
      onExit(status);
    }
  }

  private void receive() throws IOException {
    Volume volume = new Volume(files.client(), home, syncs);
    OpenFile witness = volume.witness();
    try {
      Transfer transfer = new Transfer(syncs ? () -> volume.syncSince(witness) : () -> {});
      transfer.receive(
          "scp",
          transfer.resolveLocalPath(request.path()),
          request.has('r'),
          request.has('d'),
          request.has('p'),
          BUFFER);
    } finally {
      try {
        volume.syncSince(witness);
      } finally {
        volume.close(witness, false);
      }
    }
  }

  /** Also on standard error: in the middle of a file the client reads no answers. */
  private void report(String text) {
    try {
      getErrorStream().write(Failures.line(text));
      getErrorStream().flush();
      ScpAckInfo.sendError(getOutputStream(), UTF_8, "scp: " + text);
    } catch (IOException e) {
      log.debug("The client of a failed scp has left already", e);
    }
  }

  /** The client cannot create a file or directory. It reports that itself, and awaits the next. */
  private static final class Declined extends IOException {
    private static final long serialVersionUID = 1;

    Declined(String why) {
      super(why);
    }
  }

  /** SSHD's protocol, with modes and times as OpenSSH keeps them. */
  private final class Transfer extends ScpHelper {
    Transfer(Runnable afterUpload) {
      super(
          getServerSession(),
          getInputStream(),
          getOutputStream(),
          files,
          new ScpFiles(home, afterUpload, request.has('p')),
          null);
    }

    /**
     * A directory gets its attributes last: its entries change the time, and need the right to
     * write.
     */
    @Override
    public void receiveDir(
        String header,
        Path local,
        ScpTimestampCommandDetails time,
        boolean preserve,
        int bufferSize)
        throws IOException {
      ScpReceiveDirCommandDetails details = new ScpReceiveDirCommandDetails(header);
      Path directory = Files.isDirectory(local) ? local.resolve(details.getName()) : local;
      boolean isNew = Files.notExists(directory);
      super.receiveDir(header, local, time, preserve, bufferSize);
      if (preserve) {
        ScpFileOpener.updateFileProperties(directory, details.getPermissions(), time);
      } else if (isNew) {
        Files.setPosixFilePermissions(directory, ScpFiles.masked(details.getPermissions()));
      }
    }

    /** A file's mode travels without {@code -p}, too. */
    @Override
    public void sendStream(ScpSourceStreamResolver source, boolean preserve, int bufferSize)
        throws IOException {
      try {
        super.sendStream(source, true, bufferSize);
      } catch (Declined e) {
        log.debug("The client of scp has declined a file", e);
      }
    }

    @Override
    public void sendDir(Path local, boolean preserve, int bufferSize) throws IOException {
      try {
        super.sendDir(local, preserve, bufferSize);
      } catch (Declined e) {
        log.debug("The client of scp has declined a directory", e);
      }
    }

    /** SSHD would send the content all the same, and the client would read it as commands. */
    @Override
    protected ScpAckInfo sendAcknowledgedCommand(String command) throws IOException {
      if (NameBytes.hasEscapes(command)) {
        throw new IOException(ONLY_UTF_8 + command);
      }
      ScpAckInfo answer = super.sendAcknowledgedCommand(command);
      boolean offers = command.startsWith("C") || command.startsWith("D");
      if (offers && answer.getStatusCode() == ScpAckInfo.WARNING) {
        throw new Declined(answer.getLine());
      }
      return answer;
    }

    /** SSHD has replaced the bytes that are not UTF-8, so one file could overwrite another. */
    @Override
    public void receiveFile(
        String header,
        Path local,
        ScpTimestampCommandDetails time,
        boolean preserve,
        int bufferSize)
        throws IOException {
      if ((local + header).contains("\uFFFD")) {
        throw new IOException(local + ": " + ONLY_UTF_8 + header);
      } else if (request.path().endsWith("/") && !Files.isDirectory(local)) {
        throw new NoSuchFileException(request.path());
      }
      super.receiveFile(header, local, time, preserve, bufferSize);
    }
  }
}
