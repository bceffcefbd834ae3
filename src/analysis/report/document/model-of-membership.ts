import type { ComparedRow, DescribedSample } from '../../compare/index.ts';
import { isSwim } from '../../compare/texts/membership.ts';
import { hasEndingFault } from '../../results/faults.ts';
import { detectedOf } from '../charts/membership.ts';

/** What the description of a model needs of a row. */
export type ModeledRow = Omit<DescribedSample, 'conditions'> &
  Pick<ComparedRow, 'runs' | 'converged' | 'outcomes'>;

/** Describes the membership protocols of some rows, and their outcomes, in paragraphs of sentences. */
export function modelOfMembership(all: readonly ModeledRow[]): (string | false)[][] {
  const rows = all.filter(({ timedKind }) => timedKind!.views !== undefined);
  if (rows.length === 0) return [];
  const swims = rows.filter(isSwim);
  const hasSwim = (name: string, isOn: boolean) =>
    swims.some(({ parameterValues }) => /^(false|0\D*)$/.test(`${parameterValues[name]}`) !== isOn);
  const hasProtocol = (form: RegExp) =>
    rows.some(({ settings }) => form.test(`${settings.protocol}`));
  const hasViews = (views: string) => rows.some(({ timedKind }) => timedKind!.views === views);
  const hasCrashes = rows.some((row) => detectedOf(row) !== null);
  return [
    [
      "A membership protocol finds its own peers, and ignores a graph's edges.",
      swims.length > 0 &&
        'The protocol swim is SWIM (Das, Gupta and Motivala 2002) as hashicorp/memberlist 0.7 runs it. Each node lists all members, and probes one after the other, directly and then through helpers. A member that does not answer is suspected, and declared dead unless it refutes that in time. News rides on probes and on rounds of gossip, in datagrams that are not sent again. The first nodes start with full lists.',
      hasSwim('tcpFallback', true) &&
        'With the TCP fallback, a probe without an ack is also repeated on a stream.',
      hasSwim('pushPullInterval', true) &&
        'In a push-pull, two nodes swap their whole lists on a stream. These count without compression, so memberlist sends fewer bytes.',
      hasSwim('lifeguard', true) &&
        'With Lifeguard (Dadgar, Phillips and Currey 2018), a node that may itself be at fault probes more slowly, a suspicion lasts longer unless others confirm it, and a suspect is told so when it is probed.',
      hasSwim('lifeguard', false) &&
        'Without Lifeguard (Dadgar, Phillips and Currey 2018), probes keep their pace, and each suspicion has the shortest timeout.',
      hasSwim('reconnectInterval', true) && 'Nodes try to reconnect to dead members, as Serf does.',
      rows.some(
        ({ settings, timedKind }) => settings.protocol === 'swim' && !timedKind!.isWithoutItems,
      ) && "An item of swim is an update of its source's metadata.",
      hasProtocol(/(^|\+)hyparview$/) &&
        'In HyParView (Leitão, Pereira and Rodrigues 2007), each node has a small symmetric active view, its neighbors, and a larger passive view from which it replaces those that it loses. It notices a failure only when a write times out. Where the paper is silent, the model follows iroh-gossip.',
      hasProtocol(/^hyparview$/) && 'The protocol hyparview floods items over the active views.',
      hasProtocol(/\+/) &&
        'In a name with +, the first protocol spreads items over the neighbors that the second gives it.',
    ],
    [
      'The simulator compares what nodes believe with what is true. A node is up unless it is crashed or has yet to join, so also while it is slow, paused or cut off.',
      hasCrashes &&
        `Times of detection are from a crash until ${hasViews('full') ? 'one node suspects it, until ' : ''}one node declares it dead, and until no node that is up has it in its view. Only then is the crash detected. Each time is a mean over the crashes that got that far.`,
      hasViews('full') &&
        "A false suspicion is a failed probe of a node that is up. A false death is a node that is up and goes from dead in nobody's view to dead in somebody's; it is healthy if no fault but loss happens to it in the run. Rates are all events divided by all hours for which nodes were up. Their 95 % confidence intervals are Poisson intervals (Garwood 1936), widened if the runs show that events come in clusters, so a rate without events has an upper bound.",
      rows.some(hasEndingFault) &&
        'Views agree once, after the last fault has ended, all have exactly the nodes that are up, and no suspect.',
      hasViews('partial') && 'The overlay is that of the nodes that are up at the end of a run.',
    ],
  ];
}
