/** The nodes that a fault affects: a share of all, a number of nodes, or these. Each run draws random ones. */
interface Selection {
  readonly share?: number;
  readonly count?: number;
  readonly nodes?: readonly (string | number)[];
}

/** Random lengths of time, in rounds. */
interface Lengths {
  readonly mean: number;
  /** Default: `exponential`. */
  readonly distribution?: 'exponential' | 'weibull' | 'pareto';
  /** The shape of a Weibull or Pareto distribution. */
  readonly shape?: number;
}

/** Simulated faults. They follow from the seed, like everything that is random. */
export interface Faults {
  /** The probability that a message is lost. */
  readonly loss?: number;
  /** Nodes that stop: from the round `at` on, or with the probability `rate` per round. */
  readonly crash?: Selection & {
    readonly at?: number;
    readonly rate?: number;
    /** The mean number of rounds until a node is up again. Default: never. */
    readonly recover?: number;
    /** Whether nodes come back with their start value. Default: false, with their last state. */
    readonly amnesia?: boolean;
  };
  /** Nodes that leave and come back, again and again. Default: all nodes. */
  readonly churn?: Selection & {
    readonly session: Lengths;
    readonly pause: Lengths;
    readonly amnesia?: boolean;
  };
  /** A split into the chosen nodes and the others, from the round `from` until the round `until`. */
  readonly partition?: Selection & {
    /** The community that is cut off, with `communities: 'planted'`. */
    readonly community?: string | number;
    readonly from: number;
    readonly until: number;
    /** Whether only messages from the chosen nodes to the others are lost. Default: false. */
    readonly oneWay?: boolean;
  };
  /** Nodes that are down from the round `from` until the round `until`, and keep their state. */
  readonly pause?: Selection & { readonly from: number; readonly until: number };
}
