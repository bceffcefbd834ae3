/** The statuses of a node, as stored in `Recording.outages`. A node that is leaving still runs. */
export const [UP, PAUSED, CRASHED, LEAVING, LEFT] = [0, 1, 2, 3, 4];
