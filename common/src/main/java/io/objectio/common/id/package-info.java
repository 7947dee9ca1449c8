/**
 * Identifiers: one immutable record each, with the byte form that every format
 * uses. No I/O, no threads, no randomness.
 *
 * <p>Those that are keys for each shard spell out {@code equals} and {@code hashCode}: a record's own are chains of method handles, which are slow until
 * the optimizing compiler has seen their caller, and a first rebuild is over by then.
 */
@org.jspecify.annotations.NullMarked
package io.objectio.common.id;
