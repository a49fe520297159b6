package dev.troupe.app.calls;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskCount;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CallJsonTest {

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
