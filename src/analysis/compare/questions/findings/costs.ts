/** Finds what speaks against the winners, and what tells arms apart if none wins. */

import { hasAnyFault } from '../../../../simulator/evidence/faults.ts';
import {
  OUTCOME,
  type OutcomeName,
  preferredOutcome,
} from '../../../../simulator/record/outcomes.ts';
import { includesWholeGraph } from '../../../../strategies/describe-strategy.ts';
import { kindOf } from '../../data/kinds/index.ts';
import { defaultStatistic } from '../../data/statistic.ts';
import type { Cases, Finding, Lead } from './finding.ts';
import { findLeads, listLeaders } from './leads.ts';
import {
  type Arm,
  isComplete,
  isSignificant,
  LARGE_EFFECT_RATIO,
  rankRecorded,
  ratioOf,
  type Standings,
  samplesOf,
  spreadOf,
  withLeaders,
} from './standings.ts';

/** The outcomes that may tell rows apart if neither the main outcome nor the traffic does. */
const TIE_BREAKERS: readonly OutcomeName[] = ['delivery_p99_ms', 'agreed_ms', 'false_suspicions'];
/** Values count as a tie up to this ratio, even if a test can tell them apart. */
const SIMILAR_RATIO = 1.1;

const isTie = (standings: Standings) =>
  !isSignificant(standings) || spreadOf(standings) <= SIMILAR_RATIO;

/** Returns a great difference in traffic or, failing that, in another outcome that breaks a tie. */
export function findCosts(all: readonly Standings[], cases: Cases): Finding[] {
  const samples = all.flatMap(({ arms }) => samplesOf(arms));
  const isLossless =
    all.every(isComplete) &&
    samples.some(hasAnyFault) &&
    samples.every(({ runs }) => runs.every(({ delivered }) => delivered === 1));
  const groups = Map.groupBy(all.flatMap(compareTraffic), ({ costly, cheap }) =>
    JSON.stringify([costly.name, cheap.name]),
  );
  const [pairs] = [...groups.values()].sort((a, b) => b.length - a.length);
  if (pairs !== undefined) {
    const [{ statistic, isSteadyState }] = pairs;
    return [
      { kind: 'traffic', precedence: 'cost', statistic, pairs, cases, isSteadyState, isLossless },
    ];
  }
  const [standings] = all.length === 1 ? findTieBreakers(all[0]) : [];
  if (standings) return [{ kind: 'range', precedence: 'cost', standings }];
  return isLossless ? [{ kind: 'lossless', precedence: 'detail' }] : [];
}

/** Compares the traffic of the cheapest arm with that of the winner, or else with that of the most expensive arm. */
function compareTraffic(main: Standings) {
  const samples = samplesOf(main.arms);
  // Exchange protocols stop counting when the nodes agree, and larger graphs need more messages in any case.
  const kinds = samples.map(
    ({ timedKind, conditions }) => `${timedKind?.isBroadcast} ${conditions.nodes}`,
  );
  const isSteadyState =
    new Set(samples.map(({ settings }) => settings.protocol)).size > 1 &&
    samples.every(({ timedKind }) => timedKind?.views === 'full');
  if (new Set(kinds).size > 1 || !(isSteadyState || isComplete(main))) return [];
  const [, name] = kindOf(samples[0]).typicalOutcomes(samples);
  const statistic = defaultStatistic(OUTCOME[preferredOutcome(samples, name as OutcomeName)]);
  const traffic =
    statistic.subject !== main.statistic.subject && rankRecorded(main.arms, statistic);
  if (!traffic || !isComplete(traffic) || traffic.neededRuns > 0) return [];
  const [cheap] = traffic.ranked;
  const winner = traffic.ranked.find((entry) => entry.name === main.ranked[0].name);
  const candidates = [
    !isTie(main) && winner,
    (isTie(main) || isSteadyState) && traffic.ranked.at(-1),
  ];
  const costly = candidates.find(
    (entry) =>
      entry &&
      cheap.value > 0 &&
      ratioOf(entry, cheap) >= LARGE_EFFECT_RATIO &&
      traffic.beats(cheap, entry),
  );
  return costly ? [{ place: main.place, statistic, isSteadyState, costly, cheap }] : [];
}

function findTieBreakers(main: Standings): Standings[] {
  return (isTie(main) && isComplete(main) ? TIE_BREAKERS : [])
    .filter((name) => name !== main.statistic.name)
    .flatMap((name) => rankRecorded(main.arms, defaultStatistic(OUTCOME[name])) ?? [])
    .filter((standings) => isSignificant(standings) && spreadOf(standings) >= LARGE_EFFECT_RATIO);
}

const isGlobal = ({ samples: [{ knows }] }: Arm) => knows !== null && includesWholeGraph(knows);
const isLocal = (arm: Arm) => arm.samples[0].knows !== null && !isGlobal(arm);

/** Returns what the leaders ask of the nodes, if the arms are algorithms and that tells them apart. */
export function findTradeOff(lead: Lead, all: readonly Standings[]): Finding[] {
  const arms = lead.standings.flatMap((standings) => standings.arms);
  const samples = samplesOf(arms);
  const algorithms = new Set(samples.map(({ algorithm }) => algorithm));
  if (algorithms.size < 2) return [];
  const leaders = listLeaders(lead);
  const baselines = arms.filter(({ isBaseline, name }) => isBaseline && !lead.names.includes(name));
  // If the baseline keeps up without knowing the graph, there is nothing to pay for.
  const isFree = leaders.some((entry) => entry.isBaseline && isLocal(entry));
  const hasLoad = baselines.length > 0 && samples[0].runs[0].max_load !== undefined;
  if (isFree || !(hasLoad || arms.some(isGlobal))) return [];
  const local = all.flatMap((standings) => {
    const ranked = standings.ranked.filter(isLocal);
    const arms = standings.arms.filter(isLocal);
    return ranked.length > 1 ? withLeaders({ ...standings, arms, ranked }) : [];
  });
  const [localLead] = leaders.some(isGlobal) ? findLeads(local, lead.cases) : [];
  return [{ kind: 'trade-off', precedence: 'description', leaders, baselines, local: localLead }];
}
