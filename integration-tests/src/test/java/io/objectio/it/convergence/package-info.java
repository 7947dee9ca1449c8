/**
 * Does healing come to an end, and to the best one? The real planners of the leader, tasks of the repair manager and state machine, over disks that are
 * sets of ids. Bytes and the network's tricks are the matter of {@code io.objectio.it.simulation}, whose leader and mover act at random.
 */
@org.jspecify.annotations.NullMarked
package io.objectio.it.convergence;
