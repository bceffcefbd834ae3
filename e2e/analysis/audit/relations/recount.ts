import assert from 'node:assert/strict';
import type { Run } from '../answer.ts';
import { drawCluster } from '../endings.ts';
import { countHoldings, findItemRules } from '../holdings.ts';
import { type Request, withFlags } from '../request.ts';
import { findOpenFault, readTrace, type Trace } from '../trace.ts';
import { replayViews } from '../views.ts';
import type { Relation } from './relation.ts';

type Outcomes = Record<string, number | null | undefined>;

const RETURNS = ['restart', 'rollingRestart', 'leave', 'crash', 'churn', 'join'] as const;
/** Stored values are rounded, and times more than shares. */
const TOLERANCE = 1e-4;
const TOLERANCE_MS = 0.01;

/** The outcomes on exclusions, held items and the end state follow from the trace. */
export const recount: Relation = {
  claim: 'the outcomes on exclusions, held items and the end of a run equal a reading of its trace',
  async test(client, random) {
    const kinds = random.chance(0.7) ? RETURNS : undefined;
    const drawn = drawCluster(random, { hasItems: random.chance(0.7), kinds });
    const request = withFlags(drawn, { repetitions: 1 });
    const traced = await client.listRuns(request, { isTraced: true });
    const [run] = traced.runs;
    const trace = readTrace(traced.trace, run);
    // A node that is due back at the very end may or may not count as up.
    if (trace.absences.flat().some(({ until }) => until === trace.end)) return false;
    const expected = {
      ...recountFaults(trace, request),
      ...recountViews(trace, request, run),
      ...recountItems(trace, request, run),
    };
    const compared = Object.entries(expected).filter(
      ([name, value]) => name in run && value !== undefined,
    );
    for (const [name, value] of compared) {
      const stored = run[name];
      const tolerance = name.endsWith('_ms') ? TOLERANCE_MS : TOLERANCE;
      assert(
        stored === value || Math.abs((stored ?? NaN) - (value ?? NaN)) <= tolerance,
        `${name} is ${stored}, but the trace gives ${value}`,
      );
    }
    return compared.length > 0;
  },
};

function recountFaults(trace: Trace, request: Request): Outcomes {
  // A run that ends before a join has missed that fault, and may or may not count as inside it.
  if (trace.absences.flat().some(({ isJoin, until }) => isJoin && until > trace.end)) return {};
  return { ended_in_fault: +(findOpenFault(trace, request) !== undefined) };
}

function recountViews(trace: Trace, { faults }: Request, run: Run): Outcomes {
  if (!('crashes' in run)) return {};
  const views = replayViews(trace, 'agreed_ms' in run);
  const returns = trace.absences.flat().filter(({ isJoin, until }) => !isJoin && until < trace.end);
  // Between whole and cut, and under faults that repeat, a split depends on causes that a trace does not show.
  const isSplit = views.isCut && faults.every(({ from }) => from !== undefined);
  // Nor does it show whether a view has the new address of a peer.
  const isWhole = views.isWhole && !faults.some(({ value }) => value.includes('address=new'));
  // If a node is declared dead at the instant of its return, the order of the two is open.
  const isTied = trace.beliefs.some(
    ({ belief, peer, time_ms }) =>
      belief === 'dead' && trace.absences[peer].some(({ until }) => until === time_ms),
  );
  const perRestart = returns.length === 0 ? null : views.falseDeaths / returns.length;
  return {
    longest_exclusion_ms: views.longestExclusion,
    false_deaths_per_restart: isTied ? undefined : perRestart,
    ended_split: isWhole || isSplit ? +isSplit : undefined,
  };
}

/** Leaves out the outcomes that depend on when exactly a node loses its state. */
function recountItems(trace: Trace, request: Request, run: Run): Outcomes {
  const rules = findItemRules(request, run);
  const early = countHoldings(trace, rules, 'from');
  const late: Outcomes = countHoldings(trace, rules, 'until');
  return Object.fromEntries(Object.entries(early).filter(([name, value]) => late[name] === value));
}
