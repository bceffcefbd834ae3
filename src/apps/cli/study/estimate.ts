import type { Spelling } from '../../../base/errors/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import {
  bytesText,
  countText,
  type Needs,
  secondsText,
} from '../../../simulator/estimate/index.ts';
import type { PlannedStudy } from '../../../simulator/studies/plan-study.ts';
import { estimateEach, resolveCapacity, resolvePlacements } from '../plan/needs.ts';
import { plainTable } from '../terminal/table.ts';
import type { StudyFlags } from './run-study.ts';

const BAD_INPUT = 2;

/** Prints the estimated resource needs of a study, as gossip plan does, without running it. Returns the exit code. */
export async function estimateStudy(
  { study, simulations }: PlannedStudy,
  flags: StudyFlags,
  spell: Spelling,
): Promise<number> {
  const { until, history } = study.spec;
  const { limits } = await resolveCapacity(flags);
  const all: { readonly name: string; readonly needs: Needs<string> }[] = [];
  const planned = resolvePlacements(simulations, flags, limits);
  for await (const { plan, needs } of estimateEach(planned, { ...flags, history }, limits, spell)) {
    all.push({ name: plan.name, needs });
  }
  const problems = [...new Set(all.flatMap(({ needs }) => needs.problems))];
  const runs = sumBy(all, ({ runs }) => runs);
  const bytes = sumBy(all, ({ results }) => results.bytes);
  // Count the startup time only once, because all simulations run in the same invocation.
  const starting = Math.max(...all.map(({ needs }) => needs.time.starting));
  const seconds = starting + sumBy(all, ({ time }) => time.total - time.starting);
  if (flags.format === 'json') {
    const nodes = simulations[0].plan.graphs.map(({ source }) => source.graph.nodeCount);
    const total = {
      graphs: nodes.length,
      nodes: [Math.min(...nodes), Math.max(...nodes)],
      runs,
      bytes,
      seconds,
      until: until ?? null,
    };
    console.log(
      JSON.stringify({ study: study.name, ...total, problems, simulations: all }, null, 2),
    );
  } else {
    const rows = all.map(({ name, needs }) =>
      formatRow(name, needs.runs, needs.results.bytes, needs.time.total - needs.time.starting),
    );
    const head = ['simulation', 'runs', 'results', 'time'];
    const lines = [...rows, formatRow('all', runs, bytes, seconds)];
    console.log(plainTable(head, lines, ['left', 'right', 'right', 'right']));
    const graphs = formatCount(simulations[0].plan.graphs.length, 'graph');
    const isGuessed = all.some(
      ({ needs: { events } }) => events && (events.tried === 0 || events.unfinished > 0),
    );
    const guessed = isGuessed
      ? ' For timed simulations whose pilot runs would take too long, the estimate is a rough guess.'
      : '';
    console.log(
      `\n${study.name}: ${formatCount(runs, 'run')} on ${graphs}, estimated from a few pilot runs.${guessed} No results were stored.`,
    );
    if (until !== undefined) {
      console.log(
        `This estimate assumes ${until.atMost} repetitions, the maximum that the field "until" allows. The study uses fewer repetitions (at least ${until.atLeast}) if they are enough to estimate all speed-ups with the requested accuracy. The trial runs that determine the number of repetitions can double the total time.`,
      );
    }
    for (const problem of problems) console.log(`Does not fit: ${problem}.`);
  }
  return problems.length === 0 ? 0 : BAD_INPUT;
}

function formatRow(name: string, runs: number, bytes: number, seconds: number): string[] {
  return [name, countText(runs), bytesText(bytes), secondsText(seconds)];
}

function sumBy(all: readonly { readonly needs: Needs }[], select: (needs: Needs) => number) {
  return all.reduce((sum, { needs }) => sum + select(needs), 0);
}
