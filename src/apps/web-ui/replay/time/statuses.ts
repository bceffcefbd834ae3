/** The statuses of a node, as stored in `Recording.outages`. A node that is leaving still runs. */
export const UP = 0;
export const PAUSED = 1;
export const CRASHED = 2;
export const LEAVING = 3;
export const LEFT = 4;
