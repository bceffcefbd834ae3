import { Code } from '@connectrpc/connect';
import type { Limits } from './jobs.ts';
import type { PreparedSimulation } from './prepare.ts';
import { ofRequest } from './problems.ts';
import { refusal } from './refusal.ts';

/**
 * Checks simulations against the limits of this server.
 *
 * @param waiting the number of simulations that would be queued
 * @throws ConnectError ResourceExhausted with the limits
 */
export function refuseBeyond(
  limits: Limits,
  simulations: readonly PreparedSimulation[],
  waiting: number,
): void {
  const problems: string[] = [];
  for (const { name, graphs, runs } of simulations) {
    for (const { source } of graphs) {
      const { nodeCount } = source.graph;
      if (isBeyond(nodeCount, limits.nodes))
        problems.push(
          `the graph ${source.name} has ${nodeCount} nodes: at most ${limits.nodes} are allowed on this server`,
        );
    }
    if (isBeyond(runs, limits.runs)) {
      problems.push(
        `${name} has ${runs} runs (graphs, combinations of parameters and repetitions): at most ${limits.runs} are allowed on this server`,
      );
    }
  }
  if (isBeyond(waiting, limits.waiting)) {
    problems.push(
      `${waiting} simulations would be queued: at most ${limits.waiting} are allowed on this server; try again later`,
    );
  }
  if (problems.length > 0)
    throw refusal([...new Set(problems)].map(ofRequest), Code.ResourceExhausted);
}

function isBeyond(count: number, limit: number): boolean {
  return limit > 0 && count > limit;
}
