package dev.troupe.net;

/**
 * What a {@link DataLane} has done since it was opened.
 *
 * @param messagesIn that came from other processes
 * @param bytesIn of these, as they came
 * @param messagesOut that were handed to connections
 * @param bytesOut of these
 * @param dropped messages that did not fit, had no receiver, or no way to it
 * @param connections that are open now
 * @param waitingBytes that no socket has taken yet
 */
public record LaneCounters(
    long messagesIn,
    long bytesIn,
    long messagesOut,
    long bytesOut,
    long dropped,
    int connections,
    long waitingBytes) {}
