/** Returns the size of a quorum. Any two sets of this size have a voter in common. */
export const majorityOf = (voters: number): number => Math.floor(voters / 2) + 1;
