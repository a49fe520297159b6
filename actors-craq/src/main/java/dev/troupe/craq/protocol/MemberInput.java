package dev.troupe.craq.protocol;

/** All that a member of a chain accepts. */
public interface MemberInput {}
