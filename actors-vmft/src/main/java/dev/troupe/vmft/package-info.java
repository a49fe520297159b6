/**
 * Fault tolerance by a log channel: Scales, Nelson and Venkitachalam, "The Design of a Practical
 * System for Fault-Tolerant Virtual Machines" (2010), whose sections the comments cite. Users begin
 * with {@link dev.troupe.vmft.VmNode}; readers with the packages {@code copy}, {@code arbiter} and
 * {@code gateway}.
 */
package dev.troupe.vmft;
