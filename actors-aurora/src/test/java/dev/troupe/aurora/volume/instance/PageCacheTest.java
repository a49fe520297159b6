package dev.troupe.aurora.volume.instance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.volume.Change;
import dev.troupe.aurora.volume.RedoRecord;
import dev.troupe.aurora.volume.Volume;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageCacheTest {
  private static final int PAGES = 6;

  /** Against a model that keeps every version. A miss is served as the buffer pool does it. */
  @ParameterizedTest
  @ValueSource(ints = {16 << 10, 128 << 10})
  void eachVersionIsReadRightOrNotAtAll(int bytes) {
    Random random = new Random(bytes);
    PageCache cache = new PageCache(bytes);
    List<byte[][]> versions = new ArrayList<>();
    versions.add(new byte[PAGES][Volume.PAGE_BYTES]);
    int durable = 0;
    int hits = 0;
    for (int lsn = 1; lsn < 3_000; lsn++) {
      byte[][] now = versions.get(lsn - 1).clone();
      int page = random.nextBoolean() ? 0 : random.nextInt(PAGES);
      byte[] before = now[page];
      now[page] = before.clone();
      now[page][random.nextInt(40)]++;
      versions.add(now);
      Change change =
          random.nextInt(200) == 0
              ? Change.replace(page, now[page])
              : Change.between(page, before, now[page]);
      cache.append(List.of(new RedoRecord(lsn, lsn - 1, lsn - 1, true, change)));
      durable = Math.max(durable, lsn - random.nextInt(20));
      cache.trim(durable);

      int oldest = durable / 400 * 400;
      int at = random.nextBoolean() ? lsn : random.nextInt(oldest, lsn + 1);
      int wanted = random.nextInt(PAGES);
      byte[] image = cache.read(wanted, at, oldest, durable);
      if (image == null) {
        int base = Math.min(at, durable);
        image = PageCache.apply(versions.get(base)[wanted], cache.between(wanted, base, at));
        cache.offer(wanted, base, versions.get(base)[wanted]);
      } else {
        hits++;
      }
      assertThat(Arrays.mismatch(image, versions.get(at)[wanted])).as("at %d", lsn).isEqualTo(-1);
    }
    assertThat(hits).isBetween(500, 2_990);
  }

  @Test
  void aRecordThatWasLostWithItsWriterIsForgotten() {
    PageCache cache = new PageCache(1 << 20);
    cache.append(List.of(new RedoRecord(1, 0, 0, true, Change.erase(5))));
    cache.append(List.of(new RedoRecord(2, 1, 1, true, Change.erase(6))));

    cache.discardAbove(1);
    cache.append(List.of(new RedoRecord(9, 1, 1, true, Change.erase(7))));

    assertThat(cache.between(6, 0, 9)).isEmpty();
    assertThat(cache.between(5, 0, 9)).hasSize(1);
  }
}
