/** The environment variable that, set to 1, makes the simulator start etcdctl after an election. */
export const WAIT_FOR_LEADER = 'PLAY_WAIT_FOR_LEADER';
