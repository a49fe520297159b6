/**
 * All that the protocol knows of a virtual machine. Begin with {@link
 * dev.troupe.vmft.machine.Machine}.
 */
package dev.troupe.vmft.machine;
