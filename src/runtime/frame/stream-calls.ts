const STREAMS = ['/Watch', '/LeaseKeepAlive', '/Observe', '/Snapshot'];

/** Returns whether a method is a long-lived stream. */
export const isStreamCall = (method: string): boolean =>
  STREAMS.some((end) => method.endsWith(end));
