/** Measures what browsers that follow a simulation cost it. */
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import type { Page } from 'playwright-core';
import { stringify } from 'yaml';
import { SimulationService } from '../../../../src/base/gen/gossip/v1/simulation_pb.ts';
import type { Served } from '../served.ts';
import { workerSeconds } from './threads.ts';

/** Duration of playing in seconds: CPU time of the thread that plays, and elapsed time. */
export interface Took {
  readonly processor: number;
  readonly clock: number;
}

/** Interval between measurements, in milliseconds. */
const PAUSE = 10;
/** Time limit in milliseconds. It is long because many pages share few processors. */
const AT_LAST = { timeout: 600_000 };

/** Plays several long runs of mean on 1,000 nodes while these pages follow, and returns the duration. */
export async function runFollowed(
  served: Served,
  pages: readonly Page[],
  repetitions: number,
): Promise<Took> {
  const client = createClient(SimulationService, createGrpcTransport({ baseUrl: served.url }));
  const start = async (name: string, runs: number) => {
    const content = new TextEncoder().encode(simulation(name, runs));
    const files = [{ name: `${name}.yaml`, content }];
    const { jobs } = await client.startSimulations({ files, examples: ['holme-kim'] });
    return jobs[0].id;
  };
  // The measured simulation waits behind another one until all pages follow it.
  const before = await start(`before-${simulated}`, 100_000);
  const id = await start(`followed-${simulated++}`, repetitions);
  await Promise.all(
    pages.map(async (page) => {
      await page.goto(`${served.url}#/run?job=${id}`);
      await page
        .getByText(/^queued, /)
        .first()
        .waitFor(AT_LAST);
    }),
  );
  const known = workerSeconds(served.pid);
  await client.cancelSimulation({ id: before });
  let took: Took = { processor: 0, clock: 0 };
  let begin = 0;
  for (;;) {
    const threads = [...workerSeconds(served.pid)].filter(([thread]) => !known.has(thread));
    const now = performance.now();
    if (threads.length > 0) {
      begin ||= now;
      const processor = Math.max(...threads.map(([, seconds]) => seconds));
      took = { processor, clock: (now - begin) / 1000 };
    } else if (begin > 0) {
      return took;
    }
    await sleep(PAUSE);
  }
}

/** A different number each time, so that each simulation has its own folder. */
let simulated = 0;

function simulation(name: string, repetitions: number): string {
  return stringify({
    apiVersion: 'gossip.io/v1',
    kind: 'Simulation',
    metadata: { name },
    spec: {
      graphSelector: { matchLabels: { series: 'examples' } },
      aggregate: 'mean',
      repetitions,
      seed: 1,
    },
  });
}
