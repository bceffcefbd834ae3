import { simulationSpec } from '../../../simulator/model/settings.ts';
import type { DeploymentSpec } from '../../../simulator/requests/index.ts';
import type { Job } from '../../api/index.ts';
import type { Acceptance } from '../accept/accept.ts';
import {
  createObjectNames,
  findQueueName,
  LABELS,
  SEED_ANNOTATION,
  START_ANNOTATION,
} from '../names.ts';
import type { Decision, Observation } from '../observation.ts';
import type { ParsedSimulation } from '../simulation.ts';
import { decide } from './decide.ts';

/** The start time of all worlds. */
export const BEGIN = Date.parse('2026-11-23T06:00:00.000Z');

/** Returns a Simulation that no operator has seen yet. */
export function simulation(
  name: string,
  deployment: DeploymentSpec = {},
  more: Partial<ParsedSimulation> = {},
): ParsedSimulation {
  const spec = simulationSpec.parse({ graphSelector: { matchLabels: { series: 's' } } });
  return {
    name,
    namespace: 'n',
    uid: `uid-${name}`,
    generation: 1,
    created: new Date(BEGIN).toISOString(),
    deleting: false,
    mayRun: false,
    kueue: {},
    requested: { spec, deployment },
    status: {},
    ...more,
  };
}

/** Returns the acceptance of a Simulation with one run on each of several graphs, given by their numbers of nodes. */
export function acceptance(...nodes: number[]): Acceptance {
  return {
    accepted: true,
    graphs: nodes.map((count, index) => ({
      name: `g${index}`,
      sha256: 'a'.repeat(64),
      nodes: count,
      edges: count,
    })),
    runs: nodes.length,
    folder: (seed) => `folder-${seed}`,
    message: 'fine',
  };
}

const ALL_SCHEDULED = { since: null, machinesComing: false };

export const over = (type: 'Complete' | 'Failed'): Job['status'] => ({
  conditions: [{ type, status: 'True' }],
});

/**
 * Creates a cluster that has only Simulations and Jobs, and carries out decisions. `calls` records which objects were
 * removed and created, in order.
 */
export function world(first: ParsedSimulation, settings: Partial<Observation> = {}) {
  const simulations = new Map([[first.name, first]]);
  let jobs: { owner: string; job: Job }[] = [];
  const calls: string[] = [];
  let now = BEGIN;

  function job(owner: ParsedSimulation, graph: number, name: string): Job {
    const kueue = name === createObjectNames(owner, graph).hosts ? owner.kueue : {};
    return {
      ...(findQueueName(kueue) !== null && { spec: { suspend: true } as Job['spec'] }),
      metadata: {
        name,
        labels: { ...kueue, [LABELS.graph]: String(graph) },
        annotations: {
          [SEED_ANNOTATION]: String(owner.status.seed),
          [START_ANNOTATION]: owner.status.startTime ?? '',
        },
        creationTimestamp: new Date(now).toISOString(),
      },
    };
  }

  function make(owner: ParsedSimulation, graph: number): void {
    const { hosts, runner } = createObjectNames(owner, graph);
    const isHosted =
      typeof owner.requested === 'string' || owner.requested.deployment.deployment !== 'memory';
    for (const name of isHosted ? [hosts, runner] : [hosts]) {
      const there = jobs.find((job) => job.job.metadata?.name === name);
      const one = there ?? { owner: owner.name, job: job(owner, graph, name) };
      if (there === undefined) jobs.push(one);
      if (one.job.spec?.suspend) return;
    }
  }

  function remove(names: readonly string[]): void {
    jobs = jobs.filter(({ job: { metadata } }) => !names.includes(metadata?.name ?? ''));
  }

  const self = {
    calls,
    /** Advances the clock by some seconds. A negative number sets it back. */
    wait(seconds: number): void {
      now += seconds * 1000;
    },
    add(one: ParsedSimulation): void {
      simulations.set(one.name, one);
    },
    get(name = first.name): ParsedSimulation {
      return simulations.get(name)!;
    },
    edit(change: Partial<ParsedSimulation>, name = first.name): void {
      simulations.set(name, { ...self.get(name), ...change });
    },
    jobs: () => jobs.map(({ job: { metadata } }) => metadata?.name ?? ''),
    /** Sets the status of the Job of a graph's hosts or runner. */
    setJob(
      kind: 'hosts' | 'runner',
      status: Job['status'],
      { graph = 0, name = first.name, deleting = false } = {},
    ): void {
      const wanted = createObjectNames(self.get(name), graph)[kind];
      jobs = jobs.map((job) => {
        if (job.job.metadata?.name !== wanted) return job;
        const metadata = {
          ...job.job.metadata,
          ...(deleting && { deletionTimestamp: new Date(now).toISOString() }),
        };
        return { ...job, job: { ...job.job, metadata, status } };
      });
    },
    /** Marks all three hosts and the runner as ready. */
    setReady(which: { graph?: number; name?: string } = {}): void {
      self.setJob('hosts', { ready: 3 }, which);
      self.setJob('runner', { ready: 1 }, which);
    },
    /** Lets Kueue admit or preempt the hosts of the first graph. */
    admit(isAdmitted = true): void {
      const { hosts } = createObjectNames(first, 0);
      const conditions = [{ type: 'Suspended', status: isAdmitted ? 'False' : 'True' }];
      const pods = { startTime: new Date(now).toISOString(), active: 3 };
      const status = { conditions, ...(isAdmitted && pods) };
      jobs = jobs.map((job) => {
        if (job.job.metadata?.name !== hosts) return job;
        const spec = { ...job.job.spec, suspend: !isAdmitted } as Job['spec'];
        return { ...job, job: { ...job.job, spec, status } };
      });
    },
    removeJob(kind: 'hosts' | 'runner', graph = 0): void {
      remove([createObjectNames(first, graph)[kind]]);
    },
    /** Returns the decision for a Simulation without carrying it out. */
    decide(more: Partial<Observation> = {}, name = first.name): Decision {
      return decide({
        simulation: self.get(name),
        jobs: jobs.filter(({ owner }) => owner === name).map(({ job: one }) => one),
        others: [...simulations.values()].filter((one) => one.name !== name),
        progress: null,
        now: new Date(now),
        drawnSeed: 7,
        simulationsAtOnce: 2,
        results: 's3://simulations',
        storageSecret: 'gossip-storage',
        installedAt: null,
        lookups: {},
        ...settings,
        ...more,
      });
    },
    /** Decides with the given answers, and carries out the decision. */
    reconcile(
      lookups: Observation['lookups'] = {},
      more: Partial<Observation> = {},
      name = first.name,
    ) {
      // Every starting Simulation asks for obstacles.
      const given: Record<string, unknown> = { obstacle: lookups.obstacle ?? null };
      let decision = self.decide({ ...more, lookups: given }, name);
      while (decision.lookup !== undefined) {
        const { lookup } = decision;
        const known: Observation['lookups'] = {
          unscheduled: ALL_SCHEDULED,
          ending: null,
          ...lookups,
        };
        if (!Object.hasOwn(known, lookup)) throw new Error(`nobody answers ${lookup}`);
        given[lookup] = known[lookup];
        decision = self.decide({ ...more, lookups: given }, name);
      }
      const owner = self.get(name);
      for (const { graph, hosts, runner, policy } of decision.removals) {
        const names = createObjectNames(owner, graph);
        const removed = [hosts && 'hosts', runner && 'runner', policy && 'policy'];
        calls.push(`remove ${graph}: ${removed.filter(Boolean).join(' ')}`);
        remove([...(hosts ? [names.hosts] : []), ...(runner ? [names.runner] : [])]);
      }
      if (decision.status !== null) self.edit({ status: decision.status }, name);
      if (decision.make !== undefined) {
        calls.push(`make ${decision.make}`);
        make(self.get(name), decision.make);
      }
      return decision;
    },
    /** Reconciles until nothing changes any more, like an operator after a restart. */
    settle(lookups: Observation['lookups'] = {}, name = first.name): void {
      for (let passes = 0; passes < 10; passes++) {
        const { status, removals, make: made } = self.reconcile(lookups, {}, name);
        if (status === null && removals.length === 0 && made === undefined) return;
      }
      throw new Error('it never settles');
    },
  };
  return self;
}

/** Creates a world with an accepted Simulation that has started, on graphs with these numbers of nodes. */
export function started(
  nodes: readonly number[],
  deployment: DeploymentSpec = {},
  settings: Partial<Observation> = {},
) {
  const all = world(simulation('a', deployment), settings);
  all.reconcile({ acceptance: acceptance(...nodes) });
  all.reconcile();
  return all;
}
