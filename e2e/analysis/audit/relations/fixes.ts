import assert from 'node:assert/strict';
import { toFlag } from '../../../../src/simulator/model/notation/to-flags.ts';
import type { Mode } from '../../../../src/simulator/model/settings.ts';
import type { Objection } from '../answer.ts';
import { type Client, Refusal } from '../client.ts';
import {
  drawMode,
  drawRequest,
  estimateItems,
  MAX_ITEMS,
  type Request,
  readFlags,
  withFlags,
} from '../request.ts';
import type { Relation } from './relation.ts';

const LIMITS: Readonly<Record<Mode, readonly string[]>> = {
  rounds: ['num_rounds<=50', 'converged>=0.3'],
  exchanges: ['mean_ms<=5000', 'converged>=0.3'],
  broadcasts: ['delivered>=0.8', 'max_ms<=3000', 'bytes_per_s<=2000', 'converged>=0.3'],
};
const MAX_REPETITIONS = 60;

export const fixes: Relation = {
  claim: 'a suggested fix removes its objection',
  async test(client, random) {
    const mode = drawMode(random);
    const question =
      mode === 'broadcasts' && random.chance(0.5)
        ? { check: random.pick(['delivery', 'delivery', 'recovery', 'views']), repetitions: 2 }
        : { require: random.pick(LIMITS[mode]), repetitions: 6 };
    let request = withFlags(drawRequest(random, { mode, minFaults: 1 }), question);
    let objection = await findObjection(client, request);
    if (!objection) return false;
    const problem = withoutNumbers(objection);
    // Each fault may have the same problem, and an answer names only one.
    for (let left = Math.max(1, request.faults.length); left > 0; left--) {
      const { fix } = objection;
      const fixed = applyFix(request, fix);
      if (fixed === null || !isAffordable(fixed)) return false;
      request = fixed;
      objection = await findObjection(client, request).catch((error) => {
        throw error instanceof Refusal ? new Error(`"${fix}" is refused: ${error.message}`) : error;
      });
      if (!objection || withoutNumbers(objection) !== problem) return true;
    }
    assert.fail(`the objection remains: ${objection.problem}; ${objection.fix}`);
  },
};

async function findObjection(client: Client, request: Request) {
  if (request.flags.check) return (await client.check(request)).objection;
  const { objection, checks } = await client.compare(request);
  return checks[0].objection ?? objection;
}

function withoutNumbers({ problem }: Objection): string {
  return problem.replace(/\d[\w.,]*/g, '');
}

function isAffordable(request: Request): boolean {
  return (
    estimateItems(request) <= MAX_ITEMS && Number(request.flags.repetitions) <= MAX_REPETITIONS
  );
}

/** Follows a fix as a reader would. Returns null if it leaves the values to the reader. */
function applyFix(request: Request, fix: string): Request | null {
  const { nodes, repetitions, require } = request.flags;
  const [, factor] = /--repetitions by a factor of at least (\d+)/.exec(fix) ?? [];
  if (factor) return withFlags(request, { repetitions: Number(repetitions) * Number(factor) });

  const [, outcome] = /^limit ([\w:]+) instead/.exec(fix) ?? [];
  if (outcome) return withFlags(request, { require: `${require}`.replace(/\w+/, outcome) });

  const flags = readFlags(fix);
  if (flags.require) flags.require = `${require},${flags.require}`;
  const [, flag, times] = /changing the time in (\S+) to ([\w.-]+)/.exec(fix) ?? [];
  const batch = fix.includes('in one batch') ? `batch=${nodes}` : '$&';
  const move = (value: string) => value.replace(/@[^:]+/, `@${times}`).replace(/batch=\d+/, batch);
  const faults = request.faults.map((fault) =>
    toFlag(fault.kind) === flag ? { ...fault, value: move(fault.value) } : fault,
  );
  return flag || Object.keys(flags).length > 0 ? withFlags({ ...request, faults }, flags) : null;
}
