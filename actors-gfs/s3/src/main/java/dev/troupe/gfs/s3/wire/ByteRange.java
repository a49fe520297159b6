package dev.troupe.gfs.s3.wire;

import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The bytes of an object from {@code begin} up to, but without, {@code end}. */
public record ByteRange(long begin, long end) {
  private static final Pattern FORM = Pattern.compile("bytes=(?!-$)(\\d*)-(\\d*)");

  /** Empty for a header that S3 ignores: a malformed one, or one with several ranges. */
  public static Optional<ByteRange> ofRead(String header, long size) {
    Matcher form = FORM.matcher(header);
    if (!form.matches()) {
      return Optional.empty();
    } else if (form.group(1).isEmpty()) {
      return Optional.of(within(Math.max(0, size - number(form.group(2))), size - 1, size));
    }
    long first = number(form.group(1));
    long last = form.group(2).isEmpty() ? Long.MAX_VALUE : number(form.group(2));
    return last < first
        ? Optional.empty()
        : Optional.of(within(first, Math.min(last, size - 1), size));
  }

  /** A copy names both ends, and both must be in the source. */
  public static ByteRange ofCopy(String header, long size) {
    Matcher form = FORM.matcher(header);
    if (!form.matches() || form.group(1).isEmpty() || form.group(2).isEmpty()) {
      throw S3Error.INVALID_ARGUMENT.because("a copy's range has the form bytes=first-last");
    }
    return within(number(form.group(1)), number(form.group(2)), size);
  }

  private static ByteRange within(long first, long last, long size) {
    if (first > last || last >= size) {
      throw S3Error.INVALID_RANGE.because("the range is outside the object's " + size + " bytes");
    }
    return new ByteRange(first, last + 1);
  }

  private static long number(String digits) {
    return new BigInteger(digits).min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
  }

  public long length() {
    return end - begin;
  }

  public String contentRange(long size) {
    return "bytes " + begin + "-" + (end - 1) + "/" + size;
  }
}
