import type { HostConfiguration } from '../../../../model/index.ts';
import type { Row, SimulateOptions } from '../../../library/index.ts';

/** A graph of a family, as `gossip generate` makes it. */
export interface GraphChoices {
  readonly family: string;
  readonly parameters: Readonly<Record<string, number | string | boolean>>;
  readonly seed: number;
}

/** What to play: up to two settings on the same graph. */
export interface GameChoices {
  readonly graph: GraphChoices;
  readonly sides: readonly {
    /** What distinguishes it from the other side. */
    readonly label: string;
    readonly options: Omit<SimulateOptions, 'signal' | 'strategies' | 'rounds'>;
  }[];
}

/** A graph as the ends of its edges. */
export interface PlayedGraph {
  readonly names: string[];
  readonly sources: number[];
  readonly targets: number[];
  /** By node, as Louvain's method finds them. */
  readonly communities: number[];
}

/** One side of a game. */
export interface PlayedSide {
  readonly label: string;
  readonly rows: readonly Row[];
  /** The settings that replay its runs. */
  readonly host: HostConfiguration;
  readonly maxRounds: number;
}

/** A played game. */
export interface Game {
  /** The choices as JSON, which identify the game, and those of its graph. */
  readonly key: string;
  readonly graphKey: string;
  readonly graph: PlayedGraph;
  readonly sides: readonly PlayedSide[];
}

/** Maximum number of nodes in a browser. */
export const MOST_NODES = 2000;
