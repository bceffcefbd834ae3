/** Finds the arms that lead, over all sets of conditions. */
import { byPrecedence } from '../../../answer/precedence.ts';
import type { Cases, Finding, Lead } from './finding.ts';
import { isComplete, isSignificant, type Standings } from './standings.ts';

/** The maximum number of cases, or of distinct sets of winners, that an answer lists individually. */
export const MAX_LISTED = 3;

const namesOf = ({ leaders }: Standings) => leaders.map(({ name }) => name);

/** Returns a finding for each distinct set of leaders. The first one is the answer. */
export function findLeads(all: readonly Standings[], cases: Cases): (Finding & Lead)[] {
  const groups = Map.groupBy(all, (standings) =>
    JSON.stringify([namesOf(standings).sort(), isComplete(standings), standings.neededRuns]),
  );
  const leads = Array.from(groups.values(), (standings): Finding & Lead => {
    // Among many cases, some differences are significant by chance. They must not get ahead of the ties.
    const survivesCorrection = standings.some(
      (one) => isSignificant(one) && one.beats(one.ranked[0], one.ranked.at(-1)!, all.length),
    );
    const others = all.filter((other) => !standings.includes(other));
    return {
      kind: 'lead',
      precedence: survivesCorrection ? 'difference' : 'tie',
      names: namesOf(standings[0]),
      standings,
      cases,
      isTieElsewhere:
        survivesCorrection &&
        all.length === cases.count &&
        others.length > 0 &&
        others.every(isFullTie),
    };
  }).sort((a, b) => byPrecedence(a, b) || b.standings.length - a.standings.length);
  // A headline has room for two sets of leaders. Any others are summed up by the arm that they have in common.
  const isListed =
    leads.length <= 1 ||
    leads[0].isTieElsewhere ||
    (leads.length === 2 && leads[1].precedence === 'difference');
  const common = isListed ? null : findCommonLead(all, cases);
  if (common === null)
    return leads
      .slice(0, MAX_LISTED)
      .map((lead, index) => (index === 0 ? { ...lead, precedence: 'answer' } : lead));
  const further = leads.flatMap((lead): (Finding & Lead)[] => {
    if (!lead.names.includes(common.names[0])) return [lead];
    return lead.standings.some(isSignificant) ? [{ ...lead, precedence: 'detail' }] : [];
  });
  return [{ ...common, precedence: 'answer' }, ...further.sort(byPrecedence).slice(0, MAX_LISTED)];
}

function isFullTie({ leaders, arms, neededRuns }: Standings): boolean {
  return neededRuns === 0 && leaders.length === arms.length;
}

/** Returns the arms that are among the leaders most often, or null if none is so more than once. */
function findCommonLead(all: readonly Standings[], cases: Cases): Lead | null {
  const contenders = Array.from(new Set(all.flatMap(namesOf)), (name) => {
    const led = all.filter((standings) => namesOf(standings).includes(name));
    const rankSum = led.reduce((sum, standings) => sum + namesOf(standings).indexOf(name), 0);
    return { name, led, rankSum };
  }).sort((a, b) => b.led.length - a.led.length || a.rankSum - b.rankSum);
  const [{ led: standings }] = contenders;
  if (standings.length < 2) return null;
  const names = contenders
    .filter(({ led }) => standings.every((one) => led.includes(one)))
    .map(({ name }) => name);
  return { kind: 'lead', names, standings, cases };
}

/** Returns the entries of a lead's arms in all its standings. */
export function listLeaders({ names, standings }: Lead) {
  return names.flatMap((name) =>
    standings.flatMap(({ leaders }) => leaders.filter((entry) => entry.name === name)),
  );
}
