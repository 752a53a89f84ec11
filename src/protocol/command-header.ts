/** The HTTP header by which the service worker recognizes files that `etcd-playground` served. */
export const COMMAND_HEADER = 'x-etcd-playground';
