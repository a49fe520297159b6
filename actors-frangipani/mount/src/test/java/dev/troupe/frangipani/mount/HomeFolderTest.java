package dev.troupe.frangipani.mount;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.TestVolume;
import dev.troupe.frangipani.vfs.Vfs;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Special files, extended attributes, names of any bytes and holes, in the kernel's protocol. */
class HomeFolderTest {
  private static final long ROOT = Vfs.ROOT;
  private static final long MIB = 1 << 20;
  private static final int SEEK_DATA = 3;
  private static final int SEEK_HOLE = 4;

  private static TestVolume volume;
  private static FakeKernel one;
  private static FakeKernel other;

  @BeforeAll
  static void start(@TempDir Path folder) {
    volume =
        new TestVolume(
            folder,
            "troupe.frangipani { lock.lease = 5 m, petal { partitions = 1, heartbeat = 50 ms, down-after = 1 m } }");
    one = new FakeKernel(volume.mount(), new Vfs.User(0, 0));
    other = new FakeKernel(volume.mount(), new Vfs.User(0, 0));
  }

  @AfterAll
  static void stop() {
    volume.close();
  }

  private static long node(String name) {
    return one.ask(Opcode.LOOKUP, ROOT, name).getLong(0);
  }

  private static String text(ByteBuffer reply) {
    return ISO_8859_1.decode(reply).toString();
  }

  @Test
  void aDeviceKeepsItsKindAndNumber() {
    one.ask(Opcode.MKNOD, ROOT, 060640, 0x801, 0L, "disk");
    ByteBuffer entry = other.ask(Opcode.LOOKUP, ROOT, "disk");
    assertThat(entry.getInt(100)).isEqualTo(060640);
    assertThat(entry.getInt(116)).isEqualTo(0x801);
    assertThat(one.errno(Opcode.MKNOD, ROOT, 040755, 0, 0L, "d")).isEqualTo(Errno.EINVAL.number);
  }

  @Test
  void aDeletedFifoStillAnswersAStat() {
    long fifo = one.ask(Opcode.MKNOD, ROOT, 010600, 0, 0L, "fifo").getLong(0);
    one.ask(Opcode.UNLINK, ROOT, "fifo");
    one.ask(Opcode.FORGET, fifo, 0L);
    ByteBuffer status = one.ask(Opcode.GETATTR, fifo);
    assertThat(status.getInt(76)).isEqualTo(010600);
    assertThat(status.getInt(80)).isZero();
  }

  @Test
  void namesAndTargetsKeepTheirBytes() {
    long top = one.ask(Opcode.MKDIR, ROOT, 0755, 0, "latin").getLong(0);
    byte[] longest = ("é".repeat(255) + "\0").getBytes(ISO_8859_1);
    long link = one.ask(Opcode.SYMLINK, top, longest, "è\0".getBytes(ISO_8859_1)).getLong(0);
    assertThat(other.ask(Opcode.LOOKUP, top, longest).getLong(0)).isEqualTo(link);
    assertThat(text(other.ask(Opcode.READLINK, link))).isEqualTo("è");
    assertThat(text(other.ask(Opcode.READDIR, top, 0L, 0L, 4096))).contains("é".repeat(255));
  }

  @Test
  void extendedAttributesAnswerAsOnLinux() {
    one.create(ROOT, "labelled");
    long file = node("labelled");
    one.ask(Opcode.SETXATTR, file, 2, 0, "user.a", "hi".getBytes(ISO_8859_1));
    one.ask(Opcode.SETXATTR, file, 0, 0, "trusted.b");
    assertThat(other.ask(Opcode.GETXATTR, file, 0, 0, "user.a").getInt(0)).isEqualTo(2);
    assertThat(text(other.ask(Opcode.GETXATTR, file, 2, 0, "user.a"))).isEqualTo("hi");
    assertThat(text(other.ask(Opcode.LISTXATTR, file, 99, 0))).isEqualTo("user.a\0");
    Map.of(
            Errno.ERANGE, one.errno(Opcode.GETXATTR, file, 1, 0, "user.a"),
            Errno.EEXIST, one.errno(Opcode.SETXATTR, file, 0, 1, "user.a"),
            Errno.ENODATA, one.errno(Opcode.SETXATTR, file, 0, 2, "user.b"),
            Errno.EOPNOTSUPP, one.errno(Opcode.SETXATTR, file, 0, 0, "system.posix_acl_access"))
        .forEach((expected, found) -> assertThat(found).isEqualTo(expected.number));
    one.ask(Opcode.SETXATTR, file, 15_000, 0, "user.a", new byte[15_000]);
    assertThat(one.errno(Opcode.SETXATTR, file, 15_000, 0, "user.b", new byte[15_000]))
        .isEqualTo(Errno.ENOSPC.number);
    other.ask(Opcode.REMOVEXATTR, file, "user.a");
    assertThat(one.errno(Opcode.GETXATTR, file, 0, 0, "user.a")).isEqualTo(Errno.ENODATA.number);
  }

  @Test
  void aWriteDropsAProgramsCapabilities() {
    long handle = one.create(ROOT, "program");
    long file = node("program");
    one.ask(Opcode.SETXATTR, file, 0, 0, "security.capability");
    one.ask(Opcode.WRITE, file, handle, 0L, 1, 0, 0L, 0L, new byte[1]);
    assertThat(one.ask(Opcode.LISTXATTR, file, 0, 0).getInt(0)).isZero();
  }

  @Test
  void holesTakeNoBlocksAndSeeksFindThem() {
    long handle = one.create(ROOT, "sparse");
    long file = node("sparse");
    one.ask(Opcode.FALLOCATE, file, handle, 0L, 3 * MIB, 0L);
    one.ask(Opcode.WRITE, file, handle, MIB, 1, 0, 0L, 0L, new byte[] {1});
    assertThat(other.ask(Opcode.GETATTR, file).getLong(24)).isEqualTo(3 * MIB);
    assertThat(other.ask(Opcode.GETATTR, file).getLong(32)).isEqualTo(128);
    assertThat(one.ask(Opcode.LSEEK, file, handle, 5L, SEEK_DATA).getLong(0)).isEqualTo(MIB);
    assertThat(one.ask(Opcode.LSEEK, file, handle, MIB, SEEK_HOLE).getLong(0))
        .isEqualTo(MIB + 65536);
    one.ask(Opcode.FALLOCATE, file, handle, MIB, 4096L, 3, 0);
    assertThat(one.errno(Opcode.LSEEK, file, handle, 0L, SEEK_DATA)).isEqualTo(Errno.ENXIO.number);
    assertThat(one.errno(Opcode.FALLOCATE, file, handle, 0L, 1L << 44, 0L))
        .isEqualTo(Errno.ENOSPC.number);
  }

  @Test
  void aSeekSkipsNoPageThatAMappingMayHaveChanged() {
    long handle = one.create(ROOT, "mapped");
    long file = node("mapped");
    one.ask(Opcode.FALLOCATE, file, handle, 0L, MIB, 0L);
    one.ask(Opcode.READ, file, handle, 0L, 4096, 0);
    assertThat(one.ask(Opcode.LSEEK, file, handle, 0L, SEEK_HOLE).getLong(0)).isEqualTo(MIB);
  }

  @Test
  void aLongRangeIsZeroedInSteps() {
    long handle = one.create(ROOT, "long");
    long file = node("long");
    for (long block = 0; block < 1100; block++) {
      one.ask(Opcode.WRITE, file, handle, block << 16, 2, 0, 0L, 0L, new byte[] {1, 1});
    }
    one.ask(Opcode.FALLOCATE, file, handle, 1L, 100 * MIB, 16, 0);
    ByteBuffer status = other.ask(Opcode.GETATTR, file);
    assertThat(status.getLong(24)).isEqualTo(100 * MIB + 1);
    assertThat(status.getLong(32)).isEqualTo(128);
  }
}
