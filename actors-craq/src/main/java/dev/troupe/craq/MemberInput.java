package dev.troupe.craq;

/** All that a member of a chain accepts. */
interface MemberInput {}
