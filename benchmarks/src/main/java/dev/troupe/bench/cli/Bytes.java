package dev.troupe.bench.cli;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Sizes such as 50MB, 1GB or 512MiB. */
final class Bytes implements ITypeConverter<Long> {

  @Override
  public Long convert(String text) {
    try {
      return ConfigFactory.parseMap(Map.of("size", text)).getBytes("size");
    } catch (ConfigException | IllegalArgumentException e) {
      throw new TypeConversionException("not a size, such as 50MB or 1GiB: " + text);
    }
  }
}
