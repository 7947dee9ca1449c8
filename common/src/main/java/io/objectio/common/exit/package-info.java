/** What a process ends with, and how it ends at once. Uses nothing else of ours, so that everything may use it. */
@org.jspecify.annotations.NullMarked
package io.objectio.common.exit;
