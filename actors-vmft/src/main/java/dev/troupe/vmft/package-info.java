/**
 * Servers that survive their machine, by "The Design of a Practical System for Fault-Tolerant
 * Virtual Machines" (Scales, Nelson and Venkitachalam, 2010).
 */
package dev.troupe.vmft;
