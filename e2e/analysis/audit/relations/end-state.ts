import assert from 'node:assert/strict';
import { ALL_CONVERGE, drawCluster, REPETITIONS } from '../endings.ts';
import { findItemRules } from '../holdings.ts';
import { withFlags } from '../request.ts';
import { findOpenFault, readPairs, readTrace } from '../trace.ts';
import { replayViews } from '../views.ts';
import type { Relation } from './relation.ts';

const VIEW_QUESTIONS = [{ check: 'views' }, { check: 'views' }, { require: ALL_CONVERGE }];
const ITEM_QUESTIONS = [
  { check: 'delivery' },
  { check: 'recovery' },
  { require: ALL_CONVERGE },
  { require: 'delivered_to_survivors>=0.1' },
];

/** A pass on the end state holds up against the trace of the first run. */
export const endState: Relation = {
  claim: 'a run that passes has no violation and no temporary fault in progress at its end',
  async test(client, random) {
    const hasItems = random.chance(0.4);
    const kinds = random.chance(0.3) ? (['partition'] as const) : undefined;
    const request = drawCluster(random, { hasItems, kinds });
    const question: { check?: string; require?: string } = random.pick(
      hasItems ? ITEM_QUESTIONS : VIEW_QUESTIONS,
    );
    const { verdict } = question.check
      ? await client.check(withFlags(request, { ...question, repetitions: 1 }))
      : await client.compare(withFlags(request, { ...question, repetitions: REPETITIONS }));
    if (verdict !== 'meets') return false;

    const first = await client.listRuns(withFlags(request, { repetitions: 1 }), { isTraced: true });
    const [run] = first.runs;
    const trace = readTrace(first.trace, run);
    const passes = `${question.check ?? question.require} passes`;
    const open = findOpenFault(trace, request);
    assert(open === undefined, `${passes}, but the run ends inside the fault "${open}"`);
    if ('crashes' in run && (question.check === 'views' || question.require === ALL_CONVERGE))
      assert(replayViews(trace, 'agreed_ms' in run).isRight, `${passes}, but the views end wrong`);
    if (question.check === 'delivery') {
      const lost = readPairs(
        first.trace,
        run.nodes,
        trace.end,
        findItemRules(request, run).supersedes,
      ).find(({ isOwed, isCurrent, mayHaveVanished }) => isOwed && !isCurrent && !mayHaveVanished);
      assert(lost === undefined, `${passes}, but a node ends without item ${lost?.item}`);
    }
    return true;
  },
};
