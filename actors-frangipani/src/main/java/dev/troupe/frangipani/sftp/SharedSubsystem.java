package dev.troupe.frangipani.sftp;

import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXP_NAME;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FX_FAILURE;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FX_OK;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.function.Function;
import org.apache.sshd.common.io.IoOutputStream;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.sftp.common.SftpException;
import org.apache.sshd.sftp.server.Handle;
import org.apache.sshd.sftp.server.SftpSubsystem;
import org.apache.sshd.sftp.server.SftpSubsystemConfigurator;

/**
 * SSHD's subsystem, for a file system that outlives the channel, and with failures that name their
 * cause.
 */
abstract class SharedSubsystem extends SftpSubsystem {
  private static final Duration NOTICE_TIME_LIMIT = Duration.ofMinutes(1);

  /**
   * Standard error shares the channel's window with the answers, and a client that never reads it
   * never gives that space back. paramiko's least window has 32 KiB.
   */
  private static final int NOTICE_BYTES = 16 << 10;

  private static final String NO_MORE_NOTICES =
      "this session has had many failures: the causes of further ones are only in the answers";

  private IoOutputStream standardError;
  private int noticeSpace = NOTICE_BYTES;
  private String lastNotice = "";

  SharedSubsystem(ChannelSession channel, SftpSubsystemConfigurator configurator) {
    super(channel, configurator);
  }

  @Override
  public void setIoErrorStream(IoOutputStream err) {
    standardError = err;
  }

  /** SSHD would close the file system, and interrupt the thread that has yet to sync. */
  @Override
  public void destroy(ChannelSession channel) {
    if (!closed.getAndSet(true)) {
      requests.clear();
      requests.add(CLOSE);
      executorService.shutdown();
    }
  }

  /** An answer cannot be sent to a client that has left, and that is no error. */
  @Override
  protected void process(Buffer request) throws IOException {
    try {
      super.process(request);
    } catch (IOException e) {
      boolean socketFailed = e.getCause() instanceof IOException; // before the channel knows
      if (!socketFailed && getServerSession().isOpen() && getServerChannelSession().isOpen()) {
        throw e;
      }
      close();
    }
  }

  @Override
  protected void doProcess(Buffer request, int length, int type, int id) throws IOException {
    try {
      super.doProcess(new NameBuffer(request), length, type, id);
    } catch (SftpException | FileSystemException | RuntimeException e) {
      sendStatus(prepareReply(new ByteArrayBuffer()), id, e, type);
    }
  }

  @Override
  protected void sendStatus(Buffer reply, int id, Throwable failure, int type, Object... args)
      throws IOException {
    if (Failures.needsWords(failure)) {
      notice(Failures.text(failure));
    }
    sendStatus(reply, id, Failures.status(failure), Failures.text(failure));
  }

  /**
   * OpenSSH's clients print "Failure" and drop the text of a status, but pass standard error on.
   * They have dozens of writes under way, which all fail alike.
   */
  private void notice(String text) throws IOException {
    if (noticeSpace >= 0 && !text.equals(lastNotice)) {
      lastNotice = text;
      byte[] line = Failures.line(text);
      noticeSpace -= line.length;
      standardError
          .writeBuffer(
              new ByteArrayBuffer(noticeSpace >= 0 ? line : Failures.line(NO_MORE_NOTICES)))
          .verify(NOTICE_TIME_LIMIT);
    }
  }

  /** The beginning of a reply. */
  Buffer reply(int type, int id) {
    Buffer reply = prepareReply(new NameBuffer());
    reply.putByte((byte) type);
    reply.putInt(id);
    return reply;
  }

  void sendOk(Buffer request, int id) throws IOException {
    sendStatus(prepareReply(request), id, SSH_FX_OK, "");
  }

  void sendName(int id, String name) throws IOException {
    Buffer reply = reply(SSH_FXP_NAME, id);
    reply.putInt(1);
    reply.putString(name);
    reply.putString(name); // the long name
    reply.putInt(0); // no attributes
    send(reply);
  }

  <H extends Handle> H handle(String name, Class<H> kind) throws SftpException {
    Handle handle = handles.get(name);
    if (!kind.isInstance(handle)) {
      throw new SftpException(SSH_FX_FAILURE, "The handle is not open, or is of another kind");
    }
    return kind.cast(handle);
  }

  void sendOpened(Buffer request, int id, Function<String, Handle> open) throws IOException {
    if (handles.size() >= maxHandleCount) {
      throw new SftpException(
          SSH_FX_FAILURE,
          "Too many open files: " + SftpSettings.PATH + "max-handles is " + maxHandleCount);
    }
    Handle handle = open.apply(Long.toHexString(requestsCount.get()));
    handles.put(handle.getFileHandle(), handle);
    sendHandle(prepareReply(request), id, handle.getFileHandle());
  }

  @Override
  protected void doClose(int id, String name) throws IOException {
    Handle handle = handle(name, Handle.class);
    handles.remove(name);
    handle.close();
  }
}
