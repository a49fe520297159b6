package dev.troupe.app.gfs;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.Quota;
import dev.troupe.journal.budget.Sizes;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The limits of a quota as commands read and print them. */
public final class QuotaText {
  private static final String NONE = "none";

  private QuotaText() {}

  public static String bytes(long bytes) {
    return bytes == Quota.NONE ? NONE : Sizes.of(bytes);
  }

  public static String files(long files) {
    return files == Quota.NONE ? NONE : String.format(Locale.ROOT, "%,d", files);
  }

  /** Reads a size as the settings do. */
  public static final class Bytes implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      try {
        return text.equals(NONE)
            ? Quota.NONE
            : ConfigFactory.parseMap(Map.of("size", text)).getMemorySize("size").toBytes();
      } catch (ConfigException | IllegalArgumentException e) {
        throw new TypeConversionException("'" + text + "' is no size such as 300GiB, nor none");
      }
    }
  }

  /** Reads a number of files. */
  public static final class Files implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      if (!text.equals(NONE) && !text.matches("[1-9][0-9]{0,17}")) {
        throw new TypeConversionException("'" + text + "' is no number from 1 on, nor none");
      }
      return text.equals(NONE) ? Quota.NONE : Long.parseLong(text);
    }
  }
}
