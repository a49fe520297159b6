import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.MiniDFSCluster;

/** Runs HDFS on loopback in a folder until it is killed, and writes its URL there. */
public class Hdfs {
  public static void main(String[] args) throws Exception {
    Path folder = Path.of(args[0]);
    System.setProperty("test.build.data", folder.toString());
    Configuration conf = new Configuration();
    conf.set("dfs.blocksize", "64m"); // as GFS' chunks, so that checksums compare
    MiniDFSCluster hdfs = new MiniDFSCluster.Builder(conf, folder.resolve("hdfs").toFile()).build();
    hdfs.waitActive();
    hdfs.getFileSystem().setPermission(new org.apache.hadoop.fs.Path("/"), new FsPermission("777"));
    int port = hdfs.getNameNode().getHttpAddress().getPort();
    Files.writeString(folder.resolve("url"), "http://127.0.0.1:" + port);
    Thread.currentThread().join();
  }
}
