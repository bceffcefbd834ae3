/** Implements `gossip run --check`, which simulates each run with a trace and checks its final state. */
import { drawDiagram } from '../../../analysis/explain/diagram.ts';
import { explain } from '../../../analysis/explain/explanation.ts';
import { formatSteps } from '../../../analysis/explain/steps.ts';
import { formatCount } from '../../../base/errors/index.ts';
import { labelOf } from '../../../graph/index.ts';
import { type CheckedRun, checkRun } from '../../../simulation/checks/check-run.ts';
import {
  PROPERTIES,
  type Property,
  type Violation,
} from '../../../simulation/checks/properties.ts';
import { createInterruptibleSetup } from '../../../simulation/run/interruptible-setup.ts';
import { runKillably } from '../../../simulation/run/may-block.ts';
import type { RunOptions } from '../../../simulation/run/run-options.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { formatViolations, writeDiagram } from '../fuzz/report.ts';
import { describeRun, type SelectedRun } from './select-run.ts';

/** The result of a check. It is the field `check` of JSON output. */
export interface Verdict {
  readonly property: Property;
  /** How many runs were checked. The check stops at the first run that breaks the property. */
  readonly runs: number;
  /** That run, or null if there is none. */
  readonly failed: string | null;
  readonly violations: readonly Violation[];
  readonly explanation: readonly string[] | null;
}

/**
 * Checks runs until one breaks the property.
 *
 * @returns the verdict, and a function that prints it and writes the diagram
 * @throws GossipError `input` if a run has no item for `recovery`
 */
export async function checkRuns(
  selection: Iterable<SelectedRun>,
  { check, format, diagram }: RunFlags,
  options: Pick<RunOptions, 'measurer' | 'notice' | 'signal'>,
): Promise<{ verdict: Verdict; print(): void }> {
  const property = check!;
  // Other formats keep standard output for their data.
  const print = format === 'table' ? console.log : console.error;
  let runs = 0;
  let host: CheckedRun['host'];
  for (const selected of selection) {
    const { plan, graph, execution, run: repetition } = selected;
    if (runs++ === 0 || repetition === 1)
      ({ host } = await createInterruptibleSetup(
        plan,
        { history: 'none' },
        graph,
        execution,
        options,
        false,
      ));
    const nameOf = (node: number) => labelOf(plan.graphs[graph].source.graph, node);
    const run = { host: host!, repetition, property, nameOf };
    const violations = await runKillably(plan, () => checkRun(run, options));
    if (violations.length === 0) continue;
    const [explanation] = await explain(run, [violations[0]], options.signal);
    const verdict = {
      property,
      runs,
      failed: describeRun(selected),
      violations,
      explanation: formatSteps(explanation),
    };
    return {
      verdict,
      print() {
        const head = `${plan.protocol.name} breaks "${property}" in ${verdict.failed}, with seed ${plan.seed}:`;
        print([head, ...formatViolations(violations, verdict.explanation)].join('\n'));
        writeDiagram(drawDiagram(explanation), diagram);
      },
    };
  }
  return {
    verdict: { property, runs, failed: null, violations: [], explanation: null },
    print: () =>
      print(
        `"${property}" holds in ${runs === 1 ? 'this run' : `all ${formatCount(runs, 'run')}`}: ${PROPERTIES[property]}.`,
      ),
  };
}
