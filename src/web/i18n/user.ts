/** Terminals and forms act for the visitor; other clients have names of their own. */
export const isUser = (client: string): boolean => /^(you|main|page|request-\d+)$/.test(client);
