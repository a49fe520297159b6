#!/bin/sh
# Makes the files of PackedInputTest with the real tools, in the current folder. All in read/ unpack to the same text,
# all in empty/ to nothing. CLASSPATH must have Hadoop's client jars, lz4-java and snappy-java.
set -eu
mkdir -p read empty refused
awk 'BEGIN { for (i = 0; i < 12000; i++) printf "line %02d of a text that is longer than one block\n", i % 97 }' > text
head -c 300001 text > first
tail -c +300002 text > second
skippable() { printf '\120\052\115\030\003\000\000\000abc'; }

gzip -c text > read/gzip
{ gzip -c first; gzip < /dev/null; gzip -c second; } > read/gzip-members
{ gzip -c text; head -c 700 /dev/zero; } > read/gzip-padded
pigz -i -b 64 -c text > read/pigz
bgzip -c text > read/bgzip
bzip2 -1 -c text > read/bzip2
pbzip2 -b1 -c text > read/pbzip2
zstd -qc text > read/zstd
zstd -qc --long=31 < text > read/zstd-long
{ zstd -qc first; skippable; zstd -qc second; skippable; } > read/zstd-frames
pzstd -qc text > read/pzstd
lz4 -c text > read/lz4
lz4 -qc -B4 -BD -BX --content-size text > read/lz4-dependent
lz4 -c -l text > read/lz4-legacy
{ skippable; lz4 -c -l first; lz4 < /dev/null; skippable; lz4 -qc -B4 -BD second; } > read/lz4-frames
for tool in gzip bzip2 zstd lz4; do $tool -c < /dev/null > empty/$tool; done

head -c 2000 text > short
xz -c short > refused/xz
xz --format=lzma -c short > refused/lzma
lzip -c short > refused/lzip
lzop -c short > refused/lzo
compress -c short > refused/compress
zip -q - short > refused/zip
tar -b 1 -cf refused/tar short
tar -czf refused/tar.gz short

cat > Write.java <<'JAVA'
import java.io.*;
import java.nio.file.*;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.io.compress.*;

class Write {
  public static void main(String[] arguments) throws Exception {
    byte[] text = Files.readAllBytes(Path.of("text"));
    write(hadoop("lz4", "read/lz4-hadoop"), text, 50);
    write(hadoop("lz4", "read/lz4-hadoop-one-write"), text, text.length);
    write(hadoop("bzip2", "read/bzip2-hadoop"), text, 50);
    write(new net.jpountz.lz4.LZ4BlockOutputStream(new FileOutputStream("read/lz4-java")), text, 50);
    hadoop("lz4", "empty/lz4-hadoop").close();
    hadoop("bzip2", "empty/bzip2-hadoop").close();
    write(hadoop("snappy", "refused/Snappy"), Files.readAllBytes(Path.of("short")), 50);
    write(hadoop("deflate", "refused/zlib"), Files.readAllBytes(Path.of("short")), 50);
  }

  static OutputStream hadoop(String codec, String file) throws IOException {
    CompressionCodecFactory codecs = new CompressionCodecFactory(new Configuration());
    return codecs.getCodecByName(codec).createOutputStream(new FileOutputStream(file));
  }

  static void write(OutputStream out, byte[] bytes, int step) throws IOException {
    try (out) {
      for (int at = 0; at < bytes.length; at += step) {
        out.write(bytes, at, Math.min(step, bytes.length - at));
      }
    }
  }
}
JAVA
java Write.java
rm text first second short Write.java
