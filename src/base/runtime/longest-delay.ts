/** The longest delay of a timer, in milliseconds: 24.8 days. A timer with a longer one fires at once. */
export const LONGEST_DELAY = 2 ** 31 - 1;
