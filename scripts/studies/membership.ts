/**
 * The answers to questions about membership. Their numbers come from the runs, and each statement without a
 * number is asserted, so that a change of the model stops the script instead of leaving a stale sentence.
 */

import assert from 'node:assert/strict';
import { formatValue, percentText, rateDigits } from '../../src/analysis/answer/format.ts';
import type { Estimate } from '../../src/analysis/compare/data/estimate.ts';
import type { Levels } from '../../src/analysis/compare/data/variables.ts';
import type { ChoiceCandidate } from '../../src/analysis/compare/questions/choice/choice.ts';
import type { Answered } from './figure.ts';

/** Compares the runs of the same study by another outcome. */
type Ask = (outcome: string) => Promise<Answered>;

/** Returns the sentences that answer each study, by its name. Throws if the runs no longer bear it out. */
export const ANSWERS: Readonly<Record<string, (own: Answered, ask: Ask) => Promise<string[]>>> = {
  'fast-detection': fastDetection,
  flapping,
  isolation,
  retransmits,
  rollout,
  zones,
};

/** Returns the point of a trend that has these levels. */
function pointAt({ trend }: Answered, wanted: Levels): Estimate {
  const found = trend!.panels.flatMap((panel) =>
    panel.lines.flatMap((line) =>
      line.points.filter(({ at }) => {
        const levels = { ...panel.levels, ...line.levels, [trend!.by!.name]: at };
        return Object.entries(wanted).every(([name, level]) => levels[name] === level);
      }),
    ),
  );
  assert.equal(found.length, 1, `points with ${JSON.stringify(wanted)}`);
  return found[0];
}

const time = ({ value }: Estimate) => formatValue(value!, { dimension: 'time' });
const traffic = ({ value }: Estimate) => formatValue(value!, { dimension: 'byte rate' });
const rate = ({ value }: Estimate) => rateDigits(value!);
const times = (one: Estimate, other: Estimate) =>
  Number((one.value! / other.value!).toPrecision(2));
const percent = (share: number) => `${Math.round(100 * share)} %`;

async function fastDetection(own: Answered, ask: Ask): Promise<string[]> {
  const { candidates } = own.choice!.cases[0];
  const at = (interval: number, mult: number) =>
    candidates.find(
      ({ levels }) => levels.probe_interval_ms === interval && levels.suspicion_mult === mult,
    )!;
  const hasty = at(500, 1);
  const fast = at(500, 2);
  const patient = at(500, 3);
  const usual = at(1000, 4);
  assert(fast.isChosen && fast.cost.value! < 3000, 'the chosen setting takes under 3 s');
  assert(hasty.verdict === 'fails' && patient.verdict !== 'meets' && usual.verdict === 'meets');
  const deaths = ({ checks: [{ events, nodeHours }] }: ChoiceCandidate) =>
    `${events || 'no'} false death${events! > 1 ? 's' : ''} in ${Math.round(nodeHours!).toLocaleString('en-US')} node-hours`;
  const bytes = (await ask('bytes_per_s')).choice!.cases[0].candidates;
  const [more, less] = [fast, usual].map(
    ({ name }) => bytes.find((byte) => byte.name === name)!.outcome,
  );
  return [
    `**Yes, in a small cluster.** With \`probe_interval\` 500ms, \`probe_timeout\` 100ms, \`suspicion_mult\` 2 and \`retransmit_mult\` 6, all nodes know of a crash after ${time(fast.cost)} on average, against ${time(usual.cost)} with the defaults. There was ${deaths(fast)}. A node then sends ${traffic(more)} instead of ${traffic(less)}.`,
    `**Raise \`retransmit_mult\` too**, since a node that misses a refutation declares a running node dead. With its default of 4, even \`suspicion_mult\` 3 had ${deaths(patient)}, and is not shown to meet the limit.`,
    `Do not go down to \`suspicion_mult\` 1: it takes ${time(hasty.cost)}, but had ${deaths(hasty)}.`,
  ];
}

async function flapping(own: Answered, ask: Ask): Promise<string[]> {
  const healthy = await ask('healthy_deaths');
  const detection = await ask('first_dead_ms');
  const among = await ask('deaths_among_healthy');
  const at = (of: Answered, preset: string, seconds: number, lifeguard = 'true') =>
    pointAt(of, { preset, lifeguard, slow_delay_ms: 1000 * seconds });
  assert(
    times(at(healthy, 'consul-lan', 10, 'false'), at(own, 'consul-lan', 10, 'false')) > 0.5,
    'most are healthy',
  );
  assert(
    times(at(healthy, 'consul-lan', 10), at(own, 'consul-lan', 10)) < 0.1,
    'Lifeguard protects the healthy',
  );
  assert([2, 5, 10].every((seconds) => at(own, 'consul-wan', seconds).events === 0));
  return [
    '**A loaded node refutes a suspicion too late, and also accuses healthy nodes, whose answers it reads too late.**',
    `With a delay of 10 s, the LAN profile without Lifeguard has ${rate(at(own, 'consul-lan', 10, 'false'))} false deaths per node and hour, most of them of healthy nodes.`,
    `Lifeguard cuts that to ${rate(at(own, 'consul-lan', 10))}, and those of healthy nodes to ${rate(at(healthy, 'consul-lan', 10))}: the loaded nodes themselves still flap.`,
    `Counting only what healthy nodes believe of each other, the rate falls from ${rate(at(among, 'consul-lan', 10, 'false'))} to ${rate(at(among, 'consul-lan', 10))}.`,
    `**The WAN profile cures moderate load.** With Lifeguard, it had no false death at delays of up to 10 s, but ${rate(at(own, 'consul-wan', 60))} per node and hour at 60 s.`,
    `Its price is that a real crash is first declared after ${time(at(detection, 'consul-wan', 2))} instead of ${time(at(detection, 'consul-lan', 2))} (at a delay of 2 s).`,
    'Use it if you can wait that long, and otherwise take load off the agents.',
  ];
}

async function isolation(own: Answered, ask: Ask): Promise<string[]> {
  const lengths = own.trend!.by!.levels as number[];
  const at = (mult: number, length: number) =>
    pointAt(own, { suspicion_mult: mult, partition_until_ms: length });
  const [six, eight] = [6, 8].map((mult) => {
    const first = lengths.findIndex((length) => at(mult, length).events! > 0);
    assert(first > 0, `the multiplier ${mult} survives some isolations, but not all`);
    return lengths[first - 1] / 1000;
  });
  const deaths = (mult: number, seconds: number) => at(mult, 1000 * seconds).events!;
  const { runs } = at(4, lengths[0]);
  assert(
    [4, 6, 8].every((mult) => deaths(mult, 60) > 0.9 * runs),
    'none survives a minute',
  );
  const longest = { suspicion_mult: 4, partition_until_ms: 120_000 };
  const others = pointAt(await ask('healthy_deaths'), longest);
  const believed = pointAt(await ask('deaths_among_healthy'), longest);
  assert(others.events! > 0, 'the isolated node declares others dead');
  const ends = await ask('converged');
  assert(
    [4, 6, 8].every((mult) =>
      lengths.every(
        (length) => pointAt(ends, { suspicion_mult: mult, partition_until_ms: length }).value === 1,
      ),
    ),
  );
  return [
    `**Raise the suspicion multiplier until it covers your longest isolation.** With dskit's multiplier of 4, ${runs} isolations of 20 s caused ${deaths(4, 20)} false deaths, and as many of 30 s caused ${deaths(4, 30)}.`,
    `With 6 there was none up to ${six} s, and with 8 none up to ${eight} s. None of the three is enough for a minute.`,
    `In longer isolations, the node also declares others dead. With a multiplier of 4, isolations of 120 s caused ${others.events} such deaths, and ${believed.events} in the views of healthy nodes once it was back.`,
    'All views were right again at the end of every run.',
    'The price is slower detection. Other nodes cannot tell a crash from an isolation, so a cluster that tolerates an isolation of 30 s also needs at least that long to notice a crash.',
  ];
}

async function retransmits(own: Answered): Promise<string[]> {
  const at = (nodes: number, mult: number) => pointAt(own, { nodes, retransmit_mult: mult }).value!;
  const share = (nodes: number, mult: number) => percentText(at(nodes, mult));
  assert(
    own.trend!.by!.levels.every((mult) => at(9, +mult) < Math.min(at(4, +mult), at(32, +mult))),
  );
  assert(at(9, 6) < 1, 'no multiplier reaches all');
  return [
    `**None guarantees it.** A multiplier of 3 delivers ${share(4, 3)} of the updates among 4 nodes, ${share(9, 3)} among 9, and ${share(32, 3)} among 32.`,
    `Nine nodes do worst. A node sends an update (multiplier × digits in the number of nodes) times, so it sends no more often among 9 nodes than among 4. Among 9 nodes, a multiplier of 4 delivers ${share(9, 4)}, and 6 delivers ${share(9, 6)}.`,
    'So use 6 if you have just under 10 nodes and misses are costly, and keep push-pull on: only that repairs a miss.',
  ];
}

async function zones(own: Answered, ask: Ask): Promise<string[]> {
  const total = await ask('bytes_per_s');
  const delivered = await ask('delivered');
  const at = (of: Answered, nodes: number, mult = 4) =>
    pointAt(of, { nodes, retransmit_mult: mult });
  const shareAt = (nodes: number, mult: number) =>
    at(own, nodes, mult).value! / at(total, nodes, mult).value!;
  const shares = [30, 90, 270].flatMap((nodes) => [2, 4].map((mult) => shareAt(nodes, mult)));
  assert(
    shares.every((share) => Math.abs(share - 2 / 3) < 0.05),
    'two thirds cross zones',
  );
  const gigabytes = (at(own, 270).value! * 270 * 86_400) / 1e9;
  return [
    `**Two thirds, with three zones:** ${percent(Math.min(...shares))} to ${percent(Math.max(...shares))} of all bytes here, since nodes choose their peers without regard to zones.`,
    `With the default retransmit multiplier of 4, each of 270 nodes sends ${traffic(at(own, 270))} to other zones, which is ${Math.round(gigabytes)} GB a day for the cluster.`,
    `A multiplier of 2 saves ${percent(1 - at(own, 270, 2).value! / at(own, 270).value!)} of that, but only ${percentText(at(delivered, 270, 2).value!)} of the updates had arrived by the end of a run, against ${percentText(at(delivered, 270).value!)}.`,
    'It does not lower the share: that takes routing by zone.',
  ];
}

async function rollout(own: Answered, ask: Ask): Promise<string[]> {
  const deaths = await ask('false_deaths');
  const at = (of: Answered, down: number, wait: number) =>
    pointAt(of, { rolling_restart_down_ms: 1000 * down, rolling_restart_wait_ms: 1000 * wait });
  const quick = [2, 10, 20].flatMap((down) => [0, 10, 60].map((wait) => [down, wait]));
  for (const [down, wait] of quick)
    assert(
      at(own, down, wait).value === 0 && at(deaths, down, wait).events === 0,
      `${down} s are safe`,
    );
  const [worst, second] = [30, 45, 60, 90].sort(
    (a, b) => at(own, b, 10).value! - at(own, a, 10).value!,
  );
  assert(worst === 60 && second === 45, 'the worst downtimes are 45 and 60 s');
  const [hurried, patient] = [10, 60].map((wait) => percentText(at(own, worst, wait).value!));
  assert(at(own, worst, 60).value! < at(own, worst, 10).value!, 'waiting helps');
  const { runs } = at(own, worst, 10);
  const perRun = rateDigits(at(deaths, worst, 10).events! / runs);
  return [
    `**This cluster can roll without any wait, as long as each node is back within 20 s.** In those ${runs * quick.length} runs, no leave was taken for a failure, and no running node was declared dead.`,
    `**Longer downtimes are its risk, above all 45 to 60 s.** With ${worst} s of downtime and a wait of 10 s, some peer reported ${hurried} of the leaves as failures, and running nodes were declared dead ${perRun} times per rollout. A wait of 60 s lowers that share to ${patient}.`,
  ];
}
