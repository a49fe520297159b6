package dev.troupe.mapreduce.migration;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.protocol.MapReduceEvent;
import dev.troupe.mapreduce.protocol.TaskTrouble;
import java.util.List;

/** A coordinator's snapshot in format 2, which has its tasks' events whole. */
public record CoordinatorSnapshot(
    String job,
    int incarnations,
    List<MapReduceEvent.MapFinished> maps,
    List<MapReduceEvent.MapFinished> lost,
    List<MapReduceEvent.ReduceFinished> reduces,
    List<TaskTrouble> troubles,
    int failures,
    MapReduceEvent.JobFinished end)
    implements KryoMessage {}
