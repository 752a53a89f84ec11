/** Returns true for the terminal and form clients, which act on behalf of the user. */
export const isUser = (client: string): boolean => /^(you|main|page|request-\d+)$/.test(client);
