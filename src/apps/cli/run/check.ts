/** Implements `gossip run --check`, which simulates each run with a trace and checks its final state. */
import { drawDiagram } from '../../../analysis/explain/diagram.ts';
import { explain } from '../../../analysis/explain/explanation.ts';
import { formatSteps } from '../../../analysis/explain/steps.ts';
import { msg, render, setting } from '../../../base/errors/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import { labelOf } from '../../../graph/index.ts';
import {
  type CheckedRun,
  checkRun,
  findCheckObjection,
  observeChecks,
  type RunCheck,
  toScenario,
} from '../../../simulator/checks/check-run.ts';
import { PROPERTIES, type Property, type Violation } from '../../../simulator/checks/properties.ts';
import { countEvidence } from '../../../simulator/evidence/evidence.ts';
import {
  describeEvidence,
  type Evidence,
  judgeCheck,
  type Objection,
  sumEvidence,
  type Verdict,
} from '../../../simulator/evidence/verdict.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';
import type { RunOptions } from '../../../simulator/run/run-options.ts';
import { createRunSetup } from '../../../simulator/run/run-setup.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { formatViolations, writeDiagram } from '../fuzz/report.ts';
import { describeExecution, describeRun, type SelectedRun } from './select-run.ts';

/** The result of a check. It is the field `check` of JSON output. */
export interface CheckResult {
  readonly verdict: Verdict;
  readonly property: Property;
  /** How many runs were checked. The check stops at the first run that breaks the property. */
  readonly runs: number;
  /** That run, or null if there is none. */
  readonly failed: string | null;
  readonly violations: readonly Violation[];
  readonly explanation: readonly string[] | null;
  /** What the checked runs have tested. */
  readonly evidence: Evidence;
  /** Why the verdict is `undecided`; otherwise null. */
  readonly objection: Objection | null;
}

type Options = Pick<RunOptions, 'measurer' | 'notice' | 'signal'>;

/**
 * Checks runs until one breaks the property. For a pass, each execution needs evidence of its own.
 *
 * @returns the result, and a function that prints it and writes the diagram
 */
export async function checkRuns(
  selection: Iterable<SelectedRun>,
  { check, format, diagram }: RunFlags,
  options: Options,
): Promise<{ result: CheckResult; print(): Promise<void> }> {
  const property = check!;
  // Other formats keep standard output for their data.
  const print = format === 'table' ? console.log : console.error;
  const executions = Map.groupBy(
    selection,
    ({ plan, graph, execution }) => `${plan.folder} ${graph} ${execution}`,
  );
  const tested = { property, runs: 0, evidence: sumEvidence([]) };
  let objection: Objection | null = null;
  for (const runs of executions.values()) {
    const { selected, run, checks } = await checkExecution(runs, property, options);
    const observation = observeChecks(run, checks);
    tested.runs += checks.length;
    tested.evidence = sumEvidence([tested.evidence, countEvidence(observation)]);
    const { violations } = checks.at(-1)!;
    if (violations.length === 0) {
      const missing = findCheckObjection(observation) ?? findLeftOut(selected);
      const place = executions.size > 1 ? `in ${describeExecution(selected)}, ` : '';
      objection ??= missing && { ...missing, problem: `${place}${missing.problem}` };
      continue;
    }
    const [explanation] = await explain(run, [violations[0]], options.signal);
    const failed = describeRun(selected);
    const steps = formatSteps(explanation);
    return {
      result: {
        verdict: judgeCheck(true, null),
        ...tested,
        failed,
        violations,
        explanation: steps,
        objection: null,
      },
      async print() {
        const { protocol, seed } = selected.plan;
        const head = `${protocol.name} breaks "${property}" in ${failed}, with seed ${seed}:`;
        print([head, ...formatViolations(violations, steps)].join('\n'));
        await writeDiagram(drawDiagram(explanation), diagram);
      },
    };
  }
  const result = {
    verdict: judgeCheck(false, objection),
    ...tested,
    failed: null,
    violations: [],
    explanation: null,
    objection,
  };
  return { result, print: async () => print(describeUnbroken(result)) };
}

/** A pass on one component says nothing of the nodes that were left out. */
function findLeftOut({ plan, graph }: SelectedRun): Objection | null {
  const count = plan.graphs[graph].connection?.leftOutNodes ?? 0;
  if (count === 0) return null;
  return {
    reason: 'incomplete',
    problem: `the runs left out ${formatCount(count, 'node')} of the disconnected graph`,
    fix: msg`simulate all nodes with ${setting({ connect: 'none' })}, or pass one component as the graph`,
  };
}

/** Checks the runs of one execution, and returns all checks with the last run. Only that one can have violations. */
async function checkExecution(
  runs: readonly SelectedRun[],
  property: Property,
  options: Options,
): Promise<{ selected: SelectedRun; run: CheckedRun; checks: RunCheck[] }> {
  const [{ plan, graph, execution }] = runs;
  const { host } = await createRunSetup(plan, { history: 'none' }, graph, execution, options);
  const scenario = toScenario(plan, host.graph.nodeCount);
  const nameOf = (node: number) => labelOf(plan.graphs[graph].source.graph, node);
  for (const checks: RunCheck[] = []; ; ) {
    const selected = runs[checks.length];
    const run = { host, repetition: selected.run, property, scenario, nameOf };
    const check = await checkRun(run, options);
    checks.push(check);
    if (check.violations.length > 0 || checks.length === runs.length)
      return { selected, run, checks };
  }
}

function describeUnbroken({ property, runs, evidence, objection }: CheckResult): string {
  if (objection !== null)
    return `"${property}" is undecided: ${objection.problem}; to fix this, ${render(objection.fix, spellFlag)}.`;
  const all = runs === 1 ? 'this run' : `all ${formatCount(runs, 'run')}`;
  const scope =
    evidence.runs < runs
      ? `the ${evidence.runs} of ${formatCount(runs, 'run')} that had something to check`
      : all;
  const { deliveries, excused } = evidence;
  const loss =
    excused > 0
      ? `${excused.toLocaleString('en-US')} of ${formatCount(deliveries + excused, 'delivery', 'deliveries')} ${excused === 1 ? 'is' : 'are'} lost, because no surviving node kept the item.\nFor the others, `
      : '';
  const checked = describeEvidence({ ...evidence, excused: 0 });
  return `${loss}"${property}" holds in ${scope}: ${PROPERTIES[property]}.\n${checked}.`;
}
