package dev.troupe.app.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A login's command may be of another release than the node, so the calls keep their form. */
class GatewayFormsTest {

  private static final String FORMS =
      """
      abort(long)
      append(String,List,ByteString)
      balance(int)
      beginAppend(String)
      beginWrite(String,WriteOptions)
      check(String)
      chunkRecords(String,long,int,long)
      committedLength(String,long)
      delete(long,String,boolean)
      deleteForGood(long,String,boolean)
      deleted(String)
      end(long)
      home()
      list(String,String,int)
      locations(String,int,int)
      makeStagingFolder(long,String,String)
      mayWrite(String)
      merge(long,FolderMerge)
      mkdirs(long,String)
      piece(long,ByteString)
      purge(long,String)
      put(long,String,WriteOptions,ByteString)
      quotas(String)
      quotasBelow(String)
      read(String,long,long,int)
      records(String)
      rename(long,String,String,boolean)
      setQuota(long,String,long,long)
      setReplication(long,String,int)
      snapshot(long,String,String)
      stat(String)
      statById(String,long)
      summary(String)
      undelete(long,String,String)
      undeleteOne(long,DeletedFile,String)
      usage()
      """;

  /** It also shows that no call takes a user's word for a {@code FileStatus}. */
  @Test
  void theGatewayHasJustTheseCalls() {
    assertThat(
            Stream.of(GfsCalls.class, UploadCalls.class)
                .flatMap(api -> Stream.of(api.getMethods()))
                .map(GatewayFormsTest::form))
        .containsExactlyInAnyOrderElementsOf(FORMS.lines().toList());
  }

  private static String form(Method method) {
    return Stream.of(method.getParameterTypes())
        .map(Class::getSimpleName)
        .collect(Collectors.joining(",", method.getName() + "(", ")"));
  }
}
