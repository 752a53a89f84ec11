/** The sandbox's limits, and the fixed texts with which it reports them. */

export const MEMORY_MIB = 64;
/** The real time for one call, in the sandbox or in an external program. */
export const CALL_SECONDS = 10;

/**
 * The `detail` of a problem or load error, by which the page also finds its translation. It often
 * follows a sentence that says that the code ran too long or used too much memory.
 */
export const LIMIT_DETAILS = {
  time: 'The code may contain an endless loop.',
  deadline: `The code ran for more than ${CALL_SECONDS} seconds. Look for a slow operation, such as searching a huge array.`,
  budget:
    'The handlers together took far longer than Raft needs. Look for slow work that many calls repeat.',
  memory: `The memory limit is ${MEMORY_MIB} MiB. Look for data that keeps growing.`,
  stack: 'InternalError: stack overflow. Look for endless recursion.',
  size: 'The state or the messages of one call are too big.',
  sends: 'The handler sent more than 10,000 messages in one call. Look for an endless loop.',
  effects: 'The handler had more than 100,000 effects in one call. Look for an endless loop.',
};

/** The last line of a call's debug output, if there is too much. */
export const OUTPUT_OMITTED = '(The remaining output of this call is omitted.)';
