package dev.troupe.app.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskCount;
import java.lang.reflect.Method;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

class CallJsonTest {

  @Test
  void aCallTravelsAsALineOfJsonAndItsBytes() throws Exception {
    Method method = Sample.class.getMethod("putAll", long.class, List.class, ByteString.class);
    Call call = new Call(method, List.of(7L, List.of("a\nb"), ByteString.fromString("x\ny")));
    assertThat(CallJson.path("gfs", method)).isEqualTo("/gfs/put-all");
    assertThat(CallJson.body(call).utf8String()).isEqualTo("[7,[\"a\\nb\"]]\nx\ny");
    assertThat(CallJson.call(method, CallJson.body(call))).isEqualTo(call);
    for (String bad :
        List.of("[7,[]]", "[7]\n", "[null,[]]\n", "[7,[null]]\n", "[[],[]]\n", "\n")) {
      assertThatThrownBy(() -> CallJson.call(method, ByteString.fromString(bad)), "%s", bad)
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  interface Sample {
    CompletionStage<Long> putAll(long ticket, List<String> names, ByteString bytes);
  }

  @Test
  void aStatusMayComeWithoutItsInputs() {
    TaskCount none = new TaskCount(0, 0, 0, 0);
    JobStatus bare =
        new JobStatus(
            "job", "", "/out", JobPhase.DONE, none, none, 0, 0, new TreeMap<>(), "", 1, 2);
    JobStatus whole = bare.withInputs(List.of("/in"));
    ObjectNode json = CallJson.MAPPER.valueToTree(whole);

    assertThat(CallJson.read(json, JobStatus.class)).isEqualTo(whole);
    json.remove(List.of("inputs", "omittedInputs"));
    assertThat(CallJson.read(json, JobStatus.class)).isEqualTo(bare);
  }
}
