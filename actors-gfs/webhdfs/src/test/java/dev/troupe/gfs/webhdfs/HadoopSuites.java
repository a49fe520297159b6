package dev.troupe.gfs.webhdfs;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSMainOperationsBaseTest;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FileSystemContractBaseTest;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.contract.AbstractContractAppendTest;
import org.apache.hadoop.fs.contract.AbstractContractBulkDeleteTest;
import org.apache.hadoop.fs.contract.AbstractContractConcatTest;
import org.apache.hadoop.fs.contract.AbstractContractContentSummaryTest;
import org.apache.hadoop.fs.contract.AbstractContractCopyFromLocalTest;
import org.apache.hadoop.fs.contract.AbstractContractCreateTest;
import org.apache.hadoop.fs.contract.AbstractContractDeleteTest;
import org.apache.hadoop.fs.contract.AbstractContractEtagTest;
import org.apache.hadoop.fs.contract.AbstractContractGetEnclosingRoot;
import org.apache.hadoop.fs.contract.AbstractContractGetFileStatusTest;
import org.apache.hadoop.fs.contract.AbstractContractLeaseRecoveryTest;
import org.apache.hadoop.fs.contract.AbstractContractMkdirTest;
import org.apache.hadoop.fs.contract.AbstractContractMultipartUploaderTest;
import org.apache.hadoop.fs.contract.AbstractContractOpenTest;
import org.apache.hadoop.fs.contract.AbstractContractPathHandleTest;
import org.apache.hadoop.fs.contract.AbstractContractRenameTest;
import org.apache.hadoop.fs.contract.AbstractContractRootDirectoryTest;
import org.apache.hadoop.fs.contract.AbstractContractSafeModeTest;
import org.apache.hadoop.fs.contract.AbstractContractSeekTest;
import org.apache.hadoop.fs.contract.AbstractContractSetTimesTest;
import org.apache.hadoop.fs.contract.AbstractContractStreamIOStatisticsTest;
import org.apache.hadoop.fs.contract.AbstractContractUnbufferTest;
import org.apache.hadoop.fs.contract.AbstractContractVectoredReadTest;
import org.apache.hadoop.fs.contract.AbstractFSContract;
import org.junit.jupiter.api.BeforeEach;

/** All of Hadoop's abstract tests of a FileSystem. {@link HadoopContractTest} runs them. */
final class HadoopSuites {

  /** What HDFS declares, but for what Hadoop's WebHDFS client lacks, and with its late create. */
  private static final List<String> FEATURES =
      List.of(
          "test.root-tests-enabled",
          "create-visibility-delayed",
          "is-case-sensitive",
          "supports-append",
          "supports-atomic-directory-delete",
          "supports-atomic-rename",
          "supports-block-locality",
          "supports-concat",
          "supports-getfilestatus",
          "supports-seek",
          "supports-settimes",
          "supports-strict-exceptions",
          "supports-unix-permissions",
          "rejects-seek-past-eof",
          "rename-returns-false-if-dest-exists",
          "rename-returns-false-if-source-missing");

  /** The file system under test. JUnit makes the suites, so they cannot be handed it. */
  static volatile URI target;

  private HadoopSuites() {}

  private static FileSystem connect() throws IOException {
    return HadoopClients.of(target, "alice", Map.of());
  }

  private static final class Contract extends AbstractFSContract {
    Contract() {
      super(HadoopClients.defaults());
      FEATURES.forEach(feature -> getConf().setBoolean(getConfKey(feature), true));
    }

    @Override
    public FileSystem getTestFileSystem() throws IOException {
      return connect();
    }

    @Override
    public String getScheme() {
      return "webhdfs";
    }

    @Override
    public Path getTestPath() {
      return new Path("/test");
    }
  }

  static class FileSystemContract extends FileSystemContractBaseTest {
    @BeforeEach
    void open() throws IOException {
      fs = connect();
    }

    @Override
    protected String getDefaultWorkingDirectory() {
      return "/user/alice";
    }
  }

  static class MainOperations extends FSMainOperationsBaseTest {
    MainOperations() {
      super("/main-operations");
    }

    @Override
    protected FileSystem createFileSystem() throws IOException {
      return connect();
    }
  }

  static class Append extends AbstractContractAppendTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class BulkDelete extends AbstractContractBulkDeleteTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class Concat extends AbstractContractConcatTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class ContentSummary extends AbstractContractContentSummaryTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class CopyFromLocal extends AbstractContractCopyFromLocalTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class Create extends AbstractContractCreateTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class Delete extends AbstractContractDeleteTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class Etag extends AbstractContractEtagTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class GetEnclosingRoot extends AbstractContractGetEnclosingRoot {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class GetFileStatus extends AbstractContractGetFileStatusTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class LeaseRecovery extends AbstractContractLeaseRecoveryTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class Mkdir extends AbstractContractMkdirTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class MultipartUploader extends AbstractContractMultipartUploaderTest {
    @Override
    protected int partSizeInBytes() {
      return 1024;
    }

    @Override
    protected boolean finalizeConsumesUploadIdImmediately() {
      return true;
    }

    @Override
    protected boolean supportsConcurrentUploadsToSamePath() {
      return true;
    }

    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class Open extends AbstractContractOpenTest {
    @Override
    protected Configuration createConfiguration() {
      return HadoopClients.defaults();
    }

    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class PathHandle extends AbstractContractPathHandleTest {
    @Override
    protected Configuration createConfiguration() {
      return HadoopClients.defaults();
    }

    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class Rename extends AbstractContractRenameTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class RootDirectory extends AbstractContractRootDirectoryTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class SafeMode extends AbstractContractSafeModeTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class Seek extends AbstractContractSeekTest {
    @Override
    protected Configuration createConfiguration() {
      return HadoopClients.defaults();
    }

    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class SetTimes extends AbstractContractSetTimesTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class StreamIOStatistics extends AbstractContractStreamIOStatisticsTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class Unbuffer extends AbstractContractUnbufferTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }

  static class VectoredRead extends AbstractContractVectoredReadTest {
    VectoredRead(String bufferType) {
      super(bufferType);
    }

    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new Contract();
    }
  }
}
