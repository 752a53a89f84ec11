import type { RaftMessage } from '#protocol/build-raft/handler.ts';

/**
 * Returns a text that messages of the same kind share in any solution's format: a granted vote, a
 * rejection, a request without entries. It leaves out numbers and the names of other members.
 */
export function shapeOf(
  message: RaftMessage,
  receiver: string,
  members: readonly string[],
): string {
  let shape = '';
  for (const field in message) {
    const value = message[field];
    if (typeof value === 'string')
      shape += ` ${members.includes(value) ? value === receiver : value}`;
    else if (value === true || (Array.isArray(value) && value.length > 0)) shape += ` ${field}`;
  }
  return shape;
}
