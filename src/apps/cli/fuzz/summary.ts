/** Puts the result of a search into lines of text. */
import { formatCount, shellWord } from '../../../base/text/index.ts';
import { describeEvidence } from '../../../simulator/evidence/verdict.ts';
import type { FuzzResult } from '../../../simulator/fuzz/public.ts';
import { formatViolations } from './report.ts';

type Result = Omit<FuzzResult, 'diagram'>;

/** Describes a finding before it is shrunk. */
export function describeFound({ runs, violations, args }: Result): string[] {
  const [headline] = violations[0].text.split('\n');
  return [
    `gossip: run ${runs} found a violation; shrinking it`,
    `  ${headline}`,
    formatCommand(args!),
  ];
}

/** Describes a search that has ended or was interrupted. */
export function describeResult(result: Result, protocol: string): string[] {
  const { check, seed, runs, isOutOfTime, violations, cause, explanation, args, objection } =
    result;
  if (args !== null) {
    return [
      `${protocol} breaks "${check}". Run ${runs.toLocaleString('en-US')} of the search with --seed ${seed} found this, ${describeShrinking(result)}:`,
      ...formatViolations(violations, explanation),
      '',
      ...(cause === null ? [] : [cause]),
      'This command fails in the same way:',
      formatCommand(args),
    ];
  }
  if (objection !== null) {
    return [
      `"${check}" is undecided for ${protocol} after ${formatCount(runs, 'run')} with --seed ${seed}: ${objection.problem}; to fix this, ${objection.fix}.`,
      ...(result.evidence.runs > 0
        ? ['No violation was found so far.', ...describeRuns(result)]
        : []),
    ];
  }
  return [
    `No violation of "${check}" in ${formatCount(runs, 'run')} of ${protocol} with --seed ${seed}.${isOutOfTime ? ' The time budget ended the search; to go further, raise --budget.' : ''}`,
    ...describeRuns(result),
    'This is not a proof: other faults, times or larger networks may still break the protocol.',
  ];
}

function formatCommand(args: readonly string[]): string {
  return `  gossip run ${args.map(shellWord).join(' ')}`;
}

function describeShrinking({ explanation, isOutOfTime }: Result): string {
  if (explanation === null) return 'the simplest case before the interruption';
  return isOutOfTime
    ? 'and the time budget ended before the case was fully shrunk'
    : 'and it was shrunk';
}

function describeRuns({ faults, evidence, most, slowRuns }: Result): string[] {
  const untested = faults.filter(
    (kind) => !evidence.faults.some((applied) => applied.kind === kind),
  );
  const sizes = (['node', 'item', 'fault'] as const)
    .filter((noun) => most[`${noun}s`] > 0)
    .map((noun) => formatCount(most[`${noun}s`], noun));
  return [
    `${formatCount(evidence.runs, 'run')} had evidence: ${describeEvidence(evidence)}.`,
    ...(untested.length > 0
      ? [`No run with evidence applied these faults: ${untested.join(', ')}.`]
      : []),
    `The runs had up to ${new Intl.ListFormat('en').format(sizes)}.`,
    ...(slowRuns > 0
      ? [
          `In ${formatCount(slowRuns, 'run')}, the protocol needed more than the quiet period to recover.`,
        ]
      : []),
  ];
}
