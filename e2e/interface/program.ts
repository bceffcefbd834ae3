/**
 * A user's program that compiles against commit c72cc4b9, and must keep compiling. Each export is one way in which a
 * later release could break it, so only add to this file.
 */
import type { Client, ServiceImpl } from '@connectrpc/connect';
import type { BestOptions, SimulateOptions, Strategy } from 'gossip';
import type { host, NodeService } from 'gossip/client';
import type { LearningNode, Measure, View } from 'gossip/strategies';

export const schedules: Record<NonNullable<SimulateOptions['schedule']>, number> = {
  ascending: 1,
  shuffled: 2,
  random: 3,
  synchronous: 4,
  asynchronous: 5,
};

export const schedulesOfBest: Record<NonNullable<BestOptions['schedule']>, number> = {
  ...schedules,
};

export const scheduleCodes: Record<keyof typeof host.Schedule, number> = {
  UNSPECIFIED: 0,
  ASCENDING: 1,
  SHUFFLED: 2,
  RANDOM: 3,
  SYNCHRONOUS: 4,
  ASYNCHRONOUS: 5,
};

const numbers = new Float64Array(2);

export const measures: Record<Measure, Float64Array> = {
  degree: numbers,
  sameCommunity: numbers,
  community: numbers,
  communityProbability: numbers,
  betweenness: numbers,
  eigenvector: numbers,
  hubScore: numbers,
  commonNeighbors: numbers,
  plannedRounds: numbers,
};

export const node: LearningNode = {
  number: 0,
  neighbors: numbers,
  value: 1,
  round: 1,
  lastMet: numbers,
  unanswered: numbers,
  kept: numbers,
  keptForNeighbors: numbers,
};

export const view: View = { degree: 2, measures, attributes: {}, edgeAttributes: {}, node };

export function callHear(strategy: Strategy): void {
  strategy.learning?.hear?.(view, {}, 0, numbers);
}

export const server: ServiceImpl<typeof NodeService> = {
  inspectNode: () => ({}),
  configureNode: () => ({}),
};

export type NodeClient = Client<typeof NodeService>;
