/** Starts the names of the Client panel's terminals, which is how a run recognizes its requests. */
export const REQUEST_TERMINAL = 'request-';
