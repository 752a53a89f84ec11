/** Returns true for the terminal and form clients, which act on behalf of the user. */
export const isUser = (client: string): boolean => /^(you|main|page|request-\d+)$/.test(client);

/** Returns true for the clients of a lesson that have no personal name. */
export const isGenericClient = (client: string): boolean => client === 'client' || isUser(client);
