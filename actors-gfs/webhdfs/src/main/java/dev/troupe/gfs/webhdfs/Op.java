package dev.troupe.gfs.webhdfs;

import java.util.Locale;
import java.util.regex.Pattern;

/** The operations that the port answers, under the protocol's names. */
enum Op {
  OPEN("GET"),
  GETFILESTATUS("GET"),
  GETFILELINKSTATUS("GET"),
  LISTSTATUS("GET"),
  LISTSTATUS_BATCH("GET"),
  GETCONTENTSUMMARY("GET"),
  GETQUOTAUSAGE("GET"),
  GETFILEBLOCKLOCATIONS("GET"),
  GET_BLOCK_LOCATIONS("GET"),
  GETFILECHECKSUM("GET"),
  GETHOMEDIRECTORY("GET"),
  GETTRASHROOT("GET"),
  GETSERVERDEFAULTS("GET"),
  GETSTATUS("GET"),
  GETDELEGATIONTOKEN("GET"),
  CHECKACCESS("GET"),
  CREATE("PUT"),
  MKDIRS("PUT"),
  RENAME("PUT"),
  SETREPLICATION("PUT"),
  SETTIMES("PUT"),
  SETPERMISSION("PUT"),
  SETOWNER("PUT"),
  SETQUOTA("PUT"),
  ALLOWSNAPSHOT("PUT"),
  CREATESNAPSHOT("PUT"),
  RENAMESNAPSHOT("PUT"),
  APPEND("POST"),
  CONCAT("POST"),
  TRUNCATE("POST"),
  DELETE("DELETE"),
  DELETESNAPSHOT("DELETE");

  /** Parts of the names of HDFS' further operations. Hadoop's tools go on without those. */
  private static final Pattern OF_HDFS_ONLY =
      Pattern.compile("ACL|XATTR|ECPOLIC|ECCODEC|STORAGEPOLICY|QUOTA|LINK|SNAPSHOT|TOKEN");

  private final String method;

  Op(String method) {
    this.method = method;
  }

  static Op of(String method, String name) {
    String upper = name.toUpperCase(Locale.ROOT);
    for (Op op : values()) {
      if (op.name().equals(upper)) {
        if (!op.method.equals(method)) {
          throw RemoteException.badParameter(
              "op", op + " goes by " + op.method + ", not " + method);
        }
        return op;
      }
    }
    throw OF_HDFS_ONLY.matcher(upper).find()
        ? RemoteException.Kind.UNSUPPORTED.because("GFS does not have " + upper)
        : RemoteException.badParameter("op", "there is no " + name);
  }

  boolean changes() {
    return !method.equals("GET");
  }
}
