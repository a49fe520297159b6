package dev.troupe.frangipani.nio;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.apache.commons.io.file.PathUtils;
import org.apache.commons.io.input.ReversedLinesFileReader;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.CheckIndex;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.store.LockObtainFailedException;
import org.apache.lucene.store.NIOFSDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Libraries that know nothing of Frangipani. */
class ProgramsTest extends TwoWorkstations {
  private static final Path SOURCES = Path.of("src/main/java/dev/troupe/frangipani/nio");
  private static final int COMMITS = 12;
  private static final int BATCH = 50;

  @Test
  @Tag("slow")
  void luceneSearchesOnOneWorkstationWhileAnotherIndexes() throws Exception {
    try (Directory written = index(here);
        Directory searched = index(there)) {
      try (IndexWriter writer = new IndexWriter(written, new IndexWriterConfig())) {
        writer.commit();
        assertThatThrownBy(() -> new IndexWriter(searched, new IndexWriterConfig()))
            .isInstanceOf(LockObtainFailedException.class);
        CountDownLatch searchedMeanwhile = new CountDownLatch(1);
        Future<?> indexing = inBackground(() -> fill(writer, searchedMeanwhile));
        for (int seen = 0; !indexing.isDone(); ) {
          int hits = hits(searched);
          assertThat(hits).isGreaterThanOrEqualTo(seen);
          assertThat(hits % BATCH).as("part of a commit").isZero();
          seen = hits;
          if (hits > 0) {
            searchedMeanwhile.countDown();
          }
        }
        indexing.get();
      }
      assertThat(hits(searched)).isEqualTo(COMMITS * BATCH);
    }
    try (Directory unmapped = new NIOFSDirectory(there);
        CheckIndex check = new CheckIndex(unmapped)) {
      assertThat(check.checkIndex().clean).isTrue();
    }
  }

  /** From Java 19 on, Lucene maps by a method that Java 17 cannot implement. */
  private static Directory index(Path directory) throws IOException {
    return Runtime.version().feature() < 19
        ? FSDirectory.open(directory)
        : new NIOFSDirectory(directory);
  }

  private static Void fill(IndexWriter writer, CountDownLatch searchedMeanwhile) throws Exception {
    for (int i = 1; i <= COMMITS * BATCH; i++) {
      writer.addDocument(List.of(new TextField("text", "flower number " + i, Field.Store.YES)));
      if (i % BATCH == 0) {
        writer.commit();
      }
      if (i == COMMITS * BATCH / 2) {
        assertThat(searchedMeanwhile.await(1, TimeUnit.MINUTES)).isTrue();
      }
    }
    return null;
  }

  private static int hits(Directory index) throws IOException {
    try (DirectoryReader reader = DirectoryReader.open(index)) {
      return new IndexSearcher(reader)
          .search(new TermQuery(new Term("text", "flower")), 2 * COMMITS * BATCH)
          .scoreDocs
          .length;
    }
  }

  @Test
  void commonsIoCopiesComparesAndCleansATree() throws IOException {
    PathUtils.copyDirectory(SOURCES, here.resolve("copy"));
    assertThat(PathUtils.directoryAndFileContentEquals(SOURCES, there.resolve("copy"))).isTrue();
    assertThat(PathUtils.sizeOf(there)).isEqualTo(PathUtils.sizeOf(SOURCES));
    PathUtils.writeString(PathUtils.touch(here.resolve("a/b")), "one\ntwo\n", UTF_8);
    try (var lines = ReversedLinesFileReader.builder().setPath(there.resolve("a/b")).get()) {
      assertThat(lines.readLines(3)).containsExactly("two", "one");
    }
    PathUtils.cleanDirectory(there.resolve("copy"));
    PathUtils.deleteDirectory(there.resolve("a"));
    assertThat(tree(here)).containsOnlyKeys("", "copy");
  }

  @Test
  @Tag("slow")
  void javacMakesTheSameClassesOfThisModuleAsOnTheLocalDisk() throws IOException {
    compile(here);
    compile(local);
    assertThat(tree(there.resolve("classes")))
        .hasSizeGreaterThan(100)
        .isEqualTo(tree(local.resolve("classes")));
  }

  /** Two packages, without those below them. The class path has the rest. */
  private static void compile(Path directory) throws IOException {
    Path src = Files.createDirectory(directory.resolve("src"));
    for (String name : List.of("lock", "petal")) {
      PathUtils.copyDirectory(SOURCES.resolveSibling(name), src.resolve(name));
    }
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = javac.getStandardFileManager(null, null, UTF_8);
        Stream<Path> all = Files.walk(src, 2)) {
      files.setLocationFromPaths(
          StandardLocation.CLASS_OUTPUT,
          List.of(Files.createDirectory(directory.resolve("classes"))));
      var sources =
          files.getJavaFileObjectsFromPaths(all.filter(Files::isRegularFile).sorted().toList());
      assertThat(javac.getTask(null, files, null, List.of("-proc:none"), null, sources).call())
          .isTrue();
    }
  }
}
