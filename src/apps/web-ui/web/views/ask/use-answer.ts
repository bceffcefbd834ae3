import { useMemo } from 'preact/hooks';
import { capitalized } from '../../../../../analysis/answer/format.ts';
import type { Sample } from '../../../../../analysis/compare/data/samples.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { count } from '../../format.ts';
import { useLatest } from '../../work/use-latest.ts';
import { useWork } from '../../work/use-work.ts';
import type { Findings, LineupRuns } from './findings.ts';
import type { Lineup } from './questions.ts';
import type { Side } from './run-timed.ts';

/** A cache of the runs of each simulation that has finished. */
const completed = new Map<string, Sample>();

/** A side with its finished runs. */
export interface SideResults extends Side {
  readonly runs: Sample['runs'];
}

/** The answer to a question, based on the runs that have finished so far. */
export interface AnswerSoFar extends Partial<Findings> {
  /** Every side has the same number of runs. There are no findings until that number is 1. */
  readonly results: readonly SideResults[];
  /** Says which runs the answer is based on. */
  readonly basis: string;
  readonly isOver: boolean;
  readonly problem?: string;
}

/**
 * Runs each simulation of a lineup in its own worker, compares their runs in another, and returns the answer so far. The
 * calling component rerenders whenever a run finishes.
 */
export function useAnswer(start: () => Worker, lineup: Lineup): AnswerSoFar {
  const { sides } = lineup;
  const requests = sides.map(({ options }) => ({ options }));
  const all = useWork(start, requests, completed);
  const runs = all.length === 0 ? 0 : Math.min(...all.map(({ found }) => found?.runs.length ?? 0));
  const results = sides.map((side, at) => ({
    ...side,
    runs: all[at].found?.runs.slice(0, runs) ?? [],
  }));
  const request = useMemo(() => {
    const samples = all.map(({ found }, at) => ({ ...found!, runs: results[at].runs }));
    return runs === 0 ? null : { lineup, samples };
  }, [JSON.stringify(lineup), runs]);
  const latest = useLatest<LineupRuns, Findings>(start, request);
  const isCurrent = JSON.stringify(latest.request?.lineup) === JSON.stringify(lineup);
  const findings = isCurrent ? latest.found : undefined;
  const problem = [...all, latest].find((work) => work.problem !== undefined)?.problem;
  return {
    ...findings,
    results,
    headline: findings && withNonBreakingUnits(findings.headline),
    effect: findings?.effect && withNonBreakingUnits(findings.effect),
    details: findings?.details.map(withNonBreakingUnits),
    basis: findings ? describeBasis(latest.request!) : 'Simulating the first run…',
    isOver:
      problem !== undefined || (all.every(({ isOver }) => isOver) && latest.request === request),
    problem,
  };
}

function describeBasis({ lineup: { sides }, samples }: LineupRuns): string {
  const runs = samples[0].runs.length;
  const repetitions = sides[0].options.repetitions!;
  const all = `${formatCount(repetitions, 'run')}${sides.length > 1 ? ' each' : ''}`;
  const unranked = sides.filter(({ isUnranked }) => isUnranked);
  return [
    runs < repetitions ? `From ${count(runs)} of ${all} so far.` : `From ${all}.`,
    ...unranked.map(({ label }) => `${capitalized(label)} is not ranked.`),
  ].join(' ');
}

function withNonBreakingUnits(text: string): string {
  return text.replace(/(?<=\d) (?=%|(m?s|[kMG]?B|Mbit)\b)/g, '\u00a0');
}
