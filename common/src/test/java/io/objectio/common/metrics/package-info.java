/** What a process says of itself. */
@org.jspecify.annotations.NullMarked
package io.objectio.common.metrics;
