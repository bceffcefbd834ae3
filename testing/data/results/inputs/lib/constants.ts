/** Number of neighbors that `few` forwards an item to. */
export const FAN_OUT = 2;
/** Weight that `first_heavy` gives to the first neighbor. */
export const FIRST_WEIGHT = 3;
