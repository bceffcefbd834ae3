/** The number of runs if only flags or options define a simulation. */
export const DEFAULT_REPETITIONS = 30;

/** The largest random start value. The smallest is 0. */
export const RANDOM_START_MAXIMUM = 100;

/** How many idle connections a process with several node services keeps for each of them. */
export const KEPT_SOCKETS = 16;
