package dev.troupe.vmft;

import dev.troupe.kryo.KryoMessage;

/**
 * A part of a guest's standard output and error.
 *
 * @param text read as UTF-8; the guest's own, so it may contain any character
 * @param skipped the bytes before it that were asked for, but are no longer kept
 * @param next from where to ask for what follows
 */
public record GuestLog(String text, long skipped, long next) implements KryoMessage {}
