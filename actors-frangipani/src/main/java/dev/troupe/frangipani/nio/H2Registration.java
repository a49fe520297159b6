package dev.troupe.frangipani.nio;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverPropertyInfo;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Properties;
import java.util.logging.Logger;
import org.apache.pekko.annotation.InternalApi;

/**
 * Installs {@link H2Path} if H2 is on the class path. It poses as a driver, for no URL, because
 * {@code DriverManager} constructs all drivers before its first connection and H2 has no such hook.
 */
@InternalApi
public final class H2Registration implements Driver {
  public H2Registration() {
    if (H2Registration.class.getResource("/org/h2/store/fs/FilePath.class") != null) {
      H2Path.install();
    }
  }

  @Override
  public Connection connect(String url, Properties info) {
    return null;
  }

  @Override
  public boolean acceptsURL(String url) {
    return false;
  }

  @Override
  public DriverPropertyInfo[] getPropertyInfo(String url, Properties info) {
    return new DriverPropertyInfo[0];
  }

  @Override
  public int getMajorVersion() {
    return 1;
  }

  @Override
  public int getMinorVersion() {
    return 0;
  }

  @Override
  public boolean jdbcCompliant() {
    return false;
  }

  @Override
  public Logger getParentLogger() throws SQLFeatureNotSupportedException {
    throw new SQLFeatureNotSupportedException();
  }
}
