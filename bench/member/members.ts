/** Measures how soon members know of failures, writes and joins, beside hashicorp/memberlist. */
import type { System } from './cluster.ts';
import { checkLeads, checkLimit, formatFigure, printFigures, readFigure } from './figures.ts';
import { type Life, measureLife } from './life.ts';
import { PROCESSES, timeSignals } from './processes.ts';
import { createRealCluster } from './real-cluster.ts';
import type { Rows } from './rows.ts';
import { JOINER_PERIOD, JOINERS, measureSeed } from './seed.ts';
import { createVirtualCluster, ZONES } from './virtual-cluster.ts';

/** One way, in milliseconds. */
const DELAY = 10;
const LEADS = { kill: 10, write: 10, writeKilled: 10, writeSilent: 5 };
const MAX_IDLE_RATIO = 1.4;
/** What counts as flat, from 256 to 2,000 members. */
const MAX_IDLE_GROWTH = 1.1;
const MAX_LARGE_WRITE_MS = 100;
const MAX_KILL_MS = 1000;

const inVirtualTime = (system: System, size: number, trials: number): Promise<Life> =>
  measureLife(createVirtualCluster(system, DELAY), size, trials);

const divideIdle = (life: Life, other: Life): number =>
  readFigure(life, 'idle') / readFigure(other, 'idle');

export const MEMBER_ROWS: Rows = {
  async 50(systems) {
    const [Gossip, memberlist] = await Promise.all(
      [systems.gossip, systems.memberlist].map(async (system) =>
        measureLife(await createRealCluster(system, DELAY), 50, 3),
      ),
    );
    printFigures(`50 members, real sockets, ${DELAY} ms`, { Gossip, memberlist });
    checkLeads(Gossip, memberlist, { ...LEADS, silence: 1.7, silentTenth: 1.7 });
    checkLimit('idle payload ÷ memberlist', divideIdle(Gossip, memberlist), MAX_IDLE_RATIO);
  },
  async 256({ virtualGossip, virtualMemberlist }) {
    const [Gossip, memberlist] = await Promise.all(
      [virtualGossip, virtualMemberlist].map((system) => inVirtualTime(system, 256, 3)),
    );
    printFigures(`256 members in ${ZONES} zones, virtual time, ${DELAY} ms`, {
      Gossip,
      memberlist,
    });
    checkLeads(Gossip, memberlist, { ...LEADS, silence: 2, silentTenth: 2, across: 20, joined: 2 });
    checkLimit('idle payload ÷ memberlist', divideIdle(Gossip, memberlist), MAX_IDLE_RATIO);
  },
  async 2000({ virtualGossip }) {
    const [Gossip, small] = await Promise.all([
      inVirtualTime(virtualGossip, 2000, 1),
      inVirtualTime(virtualGossip, 256, 0),
    ]);
    printFigures(`2,000 members in ${ZONES} zones, virtual time, ${DELAY} ms`, { Gossip });
    checkLimit('ms until all have a write', readFigure(Gossip, 'write'), MAX_LARGE_WRITE_MS);
    checkLimit(
      'the same with a tenth killed',
      readFigure(Gossip, 'writeKilled'),
      MAX_LARGE_WRITE_MS,
    );
    checkLimit('idle payload ÷ that of 256 members', divideIdle(Gossip, small), MAX_IDLE_GROWTH);
  },
  async processes() {
    const times = await timeSignals();
    console.log(`\n${PROCESSES} processes of gossip node on loopback, median and worst`);
    for (const [signal, list] of Object.entries(times))
      console.log(`all know of ${signal} after ${formatFigure(list)} ms`);
    checkLimit('worst ms until all know of a kill -9', Math.max(...times.SIGKILL), MAX_KILL_MS);
  },
  async seed({ gossip }) {
    console.log(
      `\n${JOINERS} members with a period of ${JOINER_PERIOD} join a seed at once, on loopback`,
    );
    console.log(`the seed takes ${await measureSeed(gossip)} ms of CPU until all know each other`);
  },
};
