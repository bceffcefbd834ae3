/** The maximum delay of a timer, in milliseconds (24.8 days). A timer with a longer delay fires immediately. */
export const MAX_TIMER_DELAY_MS = 2 ** 31 - 1;
