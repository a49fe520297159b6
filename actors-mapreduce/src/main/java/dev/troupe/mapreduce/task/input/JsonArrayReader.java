package dev.troupe.mapreduce.task.input;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.FaultException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.util.Locale;
import java.util.function.Function;

/**
 * Reads the elements of a file that is an array of JSON, or several in a row. It holds one element
 * at a time, however the array is laid out. A key is the element's number, from 0.
 */
final class JsonArrayReader implements RecordReader<Long, JsonValue> {

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .build();

  /** More than the parser reads ahead. */
  private static final int SLACK = 16 << 10;

  private final TextEncoding encoding;
  private final int maxRecord;
  private final Function<String, JsonValue> json;
  private final BadInput bad;
  private final JsonParser parser;

  /** The text read since the last element; {@code keptFrom} is its offset. */
  private final StringBuilder kept = new StringBuilder();

  private long keptFrom;
  private long bytesRead;
  private long number = -1;
  private long line = 1;
  private JsonValue value;

  JsonArrayReader(
      InputStream in,
      TextEncoding encoding,
      int maxRecord,
      Function<String, JsonValue> json,
      BadInput bad)
      throws IOException {
    this.encoding = encoding;
    this.maxRecord = maxRecord;
    this.json = json;
    this.bad = bad;
    bytesRead = in.readNBytes(encoding.markLength()).length;
    CodingErrorAction action =
        encoding.replaces() ? CodingErrorAction.REPLACE : CodingErrorAction.REPORT;
    parser =
        JSON.createParser(
            new Keeping(
                new InputStreamReader(
                    new Counting(in),
                    encoding
                        .charset()
                        .newDecoder()
                        .onMalformedInput(action)
                        .onUnmappableCharacter(action))));
  }

  /** Behind an error of syntax no element can be found, so the job cannot skip it. */
  @Override
  public boolean next() {
    try {
      number++;
      while (toElement()) {
        if (readElement()) {
          return true;
        }
        number++;
      }
      return false;
    } catch (JsonEOFException e) {
      throw bad.failure(where(), "the array of JSON is cut short");
    } catch (JsonProcessingException e) {
      line = e.getLocation() == null ? line : e.getLocation().getLineNr();
      throw bad.failure(
          where(),
          "this is no array of JSON: "
              + e.getOriginalMessage().replaceFirst("(?s)(: enable `| \\(for \\w+ start).*", ""));
    } catch (CharacterCodingException e) {
      throw bad.failure("from " + where() + " on", "the file is " + encoding.noText());
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  private boolean toElement() throws IOException {
    while (true) {
      boolean within = parser.getParsingContext().inArray();
      JsonToken token = parser.nextToken();
      if (token == null) {
        return false;
      }
      line = parser.currentTokenLocation().getLineNr();
      forgetBefore(parser.currentTokenLocation().getCharOffset());
      if (within && token != JsonToken.END_ARRAY) {
        return true;
      } else if (!within && token != JsonToken.START_ARRAY) {
        throw bad.failure(where(), "something else follows the array of JSON");
      }
    }
  }

  private boolean readElement() throws IOException {
    boolean isObject = parser.currentToken() == JsonToken.START_OBJECT;
    parser.skipChildren();
    if (!isObject) {
      bad.found(where(), "each element of the array must be an object" + BadInput.HOW_TO_SKIP);
      return false;
    }
    long end = parser.currentTokenLocation().getCharOffset() + 1;
    String text = kept.substring(0, (int) (end - keptFrom));
    if (text.length() > maxRecord) {
      throw tooLong();
    } else if (encoding.replaces() && text.indexOf('\ufffd') >= 0) {
      bad.count(Counters.REPLACED_LINES);
    }
    try {
      value = json.apply(text);
      return true;
    } catch (IllegalArgumentException e) {
      bad.found(where(), "this row is no JSON: " + e.getMessage() + BadInput.HOW_TO_SKIP);
      return false;
    }
  }

  private void forgetBefore(long offset) {
    kept.delete(0, (int) (offset - keptFrom));
    keptFrom = offset;
  }

  private FaultException tooLong() {
    return bad.failure(
        where(),
        String.format(
            Locale.ROOT,
            "a row of more than %,d characters; -D %s=N allows more",
            maxRecord,
            InputParameters.MAX_RECORD));
  }

  @Override
  public String where() {
    return "row " + (number + 1) + ", line " + line;
  }

  @Override
  public Long key() {
    return number;
  }

  @Override
  public JsonValue value() {
    return value;
  }

  @Override
  public long bytesRead() {
    return bytesRead;
  }

  @Override
  public void close() {
    FaultException.close(parser);
  }

  /** Counts the file's bytes. */
  private final class Counting extends FilterInputStream {
    Counting(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      int count = in.read(into, offset, length);
      bytesRead += Math.max(0, count);
      return count;
    }
  }

  /** Keeps what the parser gets, and so bounds an element. */
  private final class Keeping extends Reader {
    private final Reader in;

    Keeping(Reader in) {
      this.in = in;
    }

    @Override
    public int read(char[] into, int offset, int length) throws IOException {
      if (kept.length() > (long) maxRecord + SLACK) {
        throw tooLong();
      }
      int count = in.read(into, offset, length);
      kept.append(into, offset, Math.max(0, count));
      return count;
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
