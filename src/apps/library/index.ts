/** The public API of the package `gossip`. It runs on Node, on Deno and in browsers, and imports no Node modules. */
export type { Answer, Cell, Column, Note, Table } from '../../analysis/answer/answer.ts';
export { GossipError } from '../../base/errors/index.ts';
export type { Reading } from '../../graph/formats/reading.ts';
export type { Violation } from '../../simulator/checks/properties.ts';
export type { FuzzResult } from '../../simulator/fuzz/public.ts';
export { onMembership } from '../../simulator/model/protocols/on-membership.ts';
export type {
  Belief,
  MembershipProtocol,
  Protocol,
  TimedProtocol,
} from '../../simulator/model/protocols/protocol.ts';
export type { Strategy } from '../../strategies/strategy.ts';
export { type BestOptions, type BestResult, best } from './best.ts';
export { type CompareOptions, type ComparisonResult, compare } from './compare.ts';
export { type FuzzOptions, fuzz } from './fuzz.ts';
export type { SimulateOptions, Sweep, TimedOptions } from './options.ts';
export type { GraphologyGraph, GraphSource } from './read-graph.ts';
export { type GraphInput, readGraph } from './read-graph.ts';
export { simulate } from './simulate.ts';
export type {
  Row,
  Simulation,
  SimulationWithRounds,
  Strict,
  TimedRow,
  TimedSimulation,
} from './simulation.ts';
