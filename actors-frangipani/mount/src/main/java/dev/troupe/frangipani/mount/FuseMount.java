package dev.troupe.frangipani.mount;

import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.vfs.Vfs;
import dev.troupe.net.Daemons;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Serves a workstation's files in a local folder. Its process must never use that folder: if it
 * died during such a call, nobody would answer it.
 */
public final class FuseMount {
  private static final int REQUEST_BYTES = FrangipaniClient.MOST_BYTES + 4096;
  private static final long TICK_MILLIS = 200;

  /** The options of {@code fs mount}. */
  public record Options(boolean readOnly, boolean allowOthers) {}

  private final ExitReport report = ExitReport.create();
  private final FrangipaniClient client;
  private final MountPoint point;
  private final FuseDevice device;
  private final Session session;
  private final UnmountGuard unmounts;
  private final Consumer<String> log;

  /**
   * Mounts a folder that is {@linkplain MountPoint#prepare prepared}, once the cluster has
   * answered. Programs wait until {@link #serve}.
   *
   * @param log hears the causes of I/O errors
   */
  public FuseMount(FrangipaniClient client, MountPoint point, Options wanted, Consumer<String> log)
      throws IOException {
    this.client = client;
    this.point = point;
    this.log = log;
    Vfs.User user = FuseDevice.user();
    client.await(files -> files.stat("/", false));
    List<String> options =
        new ArrayList<>(List.of("default_permissions", "noatime", "subtype=troupe"));
    options.add("fsname=" + MountPoint.SOURCE + ProcessHandle.current().pid());
    options.add(wanted.readOnly() || client.isReadOnly() ? "ro" : "rw");
    options.add("max_read=" + FrangipaniClient.MOST_BYTES);
    if (wanted.allowOthers() || user.uid() == 0) {
      options.add("allow_other");
    }
    device = FuseDevice.mount(point.folder(), options);
    Notifier notifier = new Notifier(device, log);
    unmounts =
        new UnmountGuard(() -> FuseDevice.hold(point.folder()), Daemons.pool("fuse-hold", 1));
    session = new Session(client, user, device::write, notifier::send, unmounts, log);
  }

  /**
   * Returns when the folder is unmounted, by somebody else or because {@code stop} has become true.
   * The caller then unmounts the workstation, and ends the process.
   */
  public void serve(BooleanSupplier stop) throws IOException {
    FutureTask<Void> reading = new FutureTask<>(this::readRequests);
    Daemons.start("fuse-requests", reading);
    try {
      while (!hasEnded(reading) && !stop.getAsBoolean()) {
        session.interruptWhere(Signals::isToldToEnd);
        session.writeIfUnused();
        if (unmounts.isHolding() && !isAttached()) {
          unmounts.onWritten(unmounts.changes()); // a lazy unmount has not asked
        }
        if (!client.isMounted()) {
          client.await(FrangipaniClient::status); // throws the reason
        }
      }
    } finally {
      leave();
    }
  }

  /** Tells {@link MountPoint#unmount} that the workstation has unmounted without a loss. */
  public void confirmWritten() throws IOException {
    report.confirm();
  }

  private Void readRequests() throws IOException {
    ByteBuffer message = ByteBuffer.allocateDirect(REQUEST_BYTES).order(ByteOrder.nativeOrder());
    while (device.read(message)) {
      session.onMessage(message);
    }
    return null;
  }

  private static boolean hasEnded(Future<Void> reading) throws IOException {
    try {
      reading.get(TICK_MILLIS, TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException running) {
      return false;
    } catch (InterruptedException e) {
      return true;
    } catch (ExecutionException e) {
      throw new IOException("the mount has failed: " + e.getCause(), e);
    }
  }

  private boolean isAttached() throws IOException {
    return point.process().equals(Optional.of(ProcessHandle.current().pid()));
  }

  private void leave() throws IOException {
    if (isAttached()) {
      try {
        client.await(files -> session.takeChangedPages());
      } catch (FrangipaniException e) {
        log.accept("changes in mapped files may be lost: " + e.getMessage());
      }
      point.detach();
    }
  }
}
