package io.objectio.protocol.admin;

import io.objectio.common.id.InstanceId;

/**
 * How far the check of an object has come, which takes a request for each GiB or so.
 *
 * @param instance of the object at the first request: another one under its key is refused with SOURCE_CHANGED
 * @param offset   bytes of the object that are done
 * @param size     bytes of all of it
 * @param blobs    that are done, so the number of the next
 */
public record ObjectCursor(InstanceId instance, long offset, long size, int blobs) {}
