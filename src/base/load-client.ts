/** The simulated client that sends the requests of `play traffic`. */
export const LOAD_CLIENT = 'load';
