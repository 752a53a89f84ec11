/** Matches etcdctl's flags that take a value and change neither the request nor its output. */
export const CONNECTION_FLAG = /^--(?:endpoints|user|password|cacert|cert|key|\w+-timeout)(?:=|$)/;
