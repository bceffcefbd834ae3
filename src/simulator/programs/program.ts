/** The interface between a user's program and the protocol that runs one instance of it per node. */

/** What an instance receives from its node. */
export interface Environment {
  /** Returns a seeded random number in [0, 1). */
  random(): number;
  /** Called for each line that the instance writes to stderr. */
  onLog(line: string): void;
  /** See `ProgramContext`. */
  warn?(text: string): void;
  readonly limitShare?: number;
}

/** What an instance did in one step. */
export interface Step {
  /** The lines that it wrote to stdout, without line ends. */
  readonly lines: readonly string[];
  /** When it wants to continue without input, in microseconds since the nodes started; Infinity if never. */
  readonly deadline: number;
  /** The size of its memory, if that is known. */
  readonly memoryBytes?: number;
}

/** A running copy of a program. */
export interface Instance {
  /**
   * Sets the instance's clock to `now`, writes `line` to its stdin, and runs it until it waits.
   *
   * @param now microseconds since the nodes started; it must never decrease
   * @throws Error if the program exits, traps or exceeds a limit
   */
  step(now: number, line?: string): Step;
  /**
   * Decides whether to ask for the node's items after a step, and assumes that the caller does so. An instance that
   * runs between its steps needs this, because most of its steps only collect output. By default, every step counts.
   *
   * @param hasInput whether the step had a line
   */
  isReadDue?(now: number, hasInput: boolean): boolean;
  /** Stops the instance and frees its memory. It is safe to call this more than once. */
  close(): void;
}

/** Creates an instance of a program. The instance starts to run in its first step. */
export type Launch = (environment: Environment) => Instance;

/** The limits of one instance. A step lasts from an input or a deadline until the program waits again. */
export const PROGRAM_LIMITS = {
  memoryBytes: 2 ** 28,
  /** The computation of one step, which takes a few seconds at this limit. A function call or a loop iteration uses one unit. */
  fuel: 2 ** 30,
  systemCalls: 2 ** 20,
  /** The bytes that one step writes, those in a line, and those that wait on a stream of an executable. */
  outputBytes: 2 ** 25,
  /** The other bytes that the system calls of one step fill or scan: random bytes, and lists of buffers and events. */
  callBytes: 2 ** 28,
  /** The messages that a node sends to itself at one instant. They take no time, so a loop would never end. */
  selfMessages: 100_000,
} as const;
