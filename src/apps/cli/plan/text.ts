import { formatCount } from '../../../base/text/index.ts';
import { listPodPorts } from '../../../kubernetes/operator/objects/blueprint.ts';
import {
  bytesText,
  coresText,
  countText,
  type ExecutionTarget,
  hasUnknownQueues,
  type Needs,
  type Pods,
  type RoundsEstimate,
  type SimulationSizes,
  secondsText,
} from '../../../simulator/estimate/index.ts';
import { type DeploymentSpec, podNoun } from '../../../simulator/requests/deployment.ts';
import { plainTable } from '../terminal/table.ts';

/** A row of the table. */
type Line = readonly [what: string, amount: string, details: string];

/**
 * Formats the resource needs of a simulation as a table with notes.
 *
 * @param fits the sentences to print if there are no problems
 */
export function needsText(
  sizes: SimulationSizes,
  way: ExecutionTarget,
  needs: Needs<string>,
  fits: string,
): string {
  const lines = [...holderLines(sizes, way, needs), ...commonLines(sizes, needs)];
  const table = plainTable(['', 'amount', 'details'], lines, ['left', 'right', 'left']);
  const { problems, notes } = needs;
  const messages = [
    ...problems.map((problem) => `Does not fit: ${problem}.`),
    ...notes.map((note) => `Note: ${note}.`),
    ...(problems.length === 0
      ? [hasUnknownQueues(sizes) ? 'Whether it fits is unknown.' : fits]
      : []),
  ];
  return [heading(sizes, way, needs), '', table, '', ...messages].join('\n');
}

function heading({ name, graphs }: SimulationSizes, way: ExecutionTarget, { runs }: Needs): string {
  const nodes = graphs.map((graph) => graph.nodes);
  const min = Math.min(...nodes);
  const max = Math.max(...nodes);
  const size = min === max ? countText(max) : `${countText(min)} to ${countText(max)}`;
  const of = graphs.length === 1 ? 'a graph' : formatCount(graphs.length, 'graph');
  const where = { memory: 'in memory', processes: 'on processes', kubernetes: 'on Kubernetes' };
  return `${name}: ${formatCount(runs, 'run')} on ${of} of ${size} nodes, ${where[way.on]}`;
}

/** Returns the table rows that describe the threads, processes or pods in which the simulation will run. */
function holderLines(
  sizes: SimulationSizes,
  way: ExecutionTarget,
  { cluster, processes, threads, memory, events }: Needs,
): Line[] {
  const { live } = sizes;
  const nodes = Math.max(...sizes.graphs.map((graph) => graph.nodes));
  if (way.on === 'memory') {
    // For timed runs, the memory estimate is not an upper bound, because a protocol may keep any amount of state.
    const guess = hasUnknownQueues(sizes) ? 'or more' : 'rough guess';
    const how = events === undefined ? 'at most' : guess;
    return [
      ['memory', bytesText(memory), `${how}, with ${formatCount(threads ?? way.jobs, 'thread')}`],
    ];
  }
  if (way.on === 'processes') {
    const share = way.areNodeServices
      ? `${formatCount(Math.min(way.nodesPerHost, nodes), 'node service')} per process`
      : `${formatCount(way.nodesPerHost, 'node')} per host`;
    const [servers, server] = way.areNodeServices ? [nodes, 'node'] : [processes, 'process'];
    return [
      [
        'processes',
        countText(processes),
        `${live ? 'they share the nodes' : share}; plus the runner`,
      ],
      ['addresses', countText(2 * servers), `ports on this machine, two per ${server}`],
      [
        'memory',
        bytesText(memory),
        `${live || way.areNodeServices ? 'rough guess' : 'at most'}, for all processes`,
      ],
    ];
  }
  const { holders, runner, pods, machines, requests, limits, objects, bytes, graphBytes } =
    cluster!;
  const each =
    runner === null ? 'they share the runs' : `${formatCount(cluster!.nodesPerHost, 'node')} each`;
  const noun = `${podNoun(way.deployment)}s`;
  const limitText = limits.memory === null ? '' : `; limits ${bytesText(limits.memory)}`;
  return [
    [noun, formatCount(holders.count, 'pod'), `${each}; ${podText(holders)}`],
    ...(runner === null ? [] : [['runner', formatCount(1, 'pod'), podText(runner)] as const]),
    ['machines', countText(machines), 'assumed for the time estimate'],
    [
      'addresses',
      countText(pods),
      runner === null
        ? 'one per pod'
        : `one per pod; ${noun} listen on ${portsText(way.deployment, nodes)}`,
    ],
    ['CPU', coresText(requests.cpu), 'requested'],
    ['memory', bytesText(requests.memory), `requested${limitText}`],
    ['API objects', countText(sum(objects)), objectsText(objects)],
    ['in etcd', bytesText(bytes), `largest Graph ${bytesText(graphBytes)}; the limit is 1.4 MiB`],
  ];
}

function portsText(deployment: DeploymentSpec, nodes: number): string {
  const { port, peerPort, count } = listPodPorts(deployment, nodes);
  const range = (first: number) => (count === 1 ? `${first}` : `${first} to ${first + count - 1}`);
  return `ports ${range(port)} and ${range(peerPort)}`;
}

const LOOPS: Readonly<Record<Needs['loops'][number], string>> = {
  epidemic: 'only the active nodes take turns',
  lanes: 'WebAssembly if available, otherwise the general loop',
  fast: 'WebAssembly if available, otherwise the general loop',
  'fast-learning': 'WebAssembly if available, otherwise the learning loop',
  learning: 'push-pull with a strategy that learns from exchanges',
  general: 'one exchange at a time; the faster loops do not support these settings',
  events: 'event by event, as a timed simulation',
  shards: 'each host simulates its own nodes',
  calls: 'the runner calls one node service after the other',
};

function commonLines(
  { live, isExecutable, earlierRounds }: SimulationSizes,
  { loops, results, rounds, events, time }: Needs,
): Line[] {
  const { byGraph } = rounds ?? events!;
  const mean = Number(
    (byGraph.reduce((sum, count) => sum + count, 0) / byGraph.length).toPrecision(2),
  );
  const earlier = earlierRounds ? `after ${formatCount(earlierRounds, 'earlier round')}; ` : '';
  return [
    ['loop', loops.join(', '), loops.length === 1 ? LOOPS[loops[0]] : 'depends on the graph'],
    ['results', formatCount(results.objects, 'object'), bytesText(results.bytes)],
    rounds === undefined
      ? ['events', `${countText(mean)} per run`, eventsText(events!, isExecutable)]
      : ['rounds', `${mean} per run`, earlier + roundsText(rounds)],
    [
      'time',
      secondsText(time.total),
      `${live?.mayEndEarly ? 'if nodes never agree: ' : ''}${timeText(time)}`,
    ],
  ];
}

function roundsText({ tried, unfinished }: RoundsEstimate): string {
  if (tried === 0) return 'rough guess from the number of nodes; too many nodes for a pilot run';
  if (unfinished > 0)
    return `at least; ${unfinished} of ${formatCount(tried, 'pilot run')} timed out`;
  return `estimated from ${formatCount(tried, 'pilot run')} in memory`;
}

function eventsText({ tried, unfinished }: RoundsEstimate, isExecutable = false): string {
  const guess = 'rough guess from the graph and the settings';
  if (isExecutable) return `${guess}; an executable has no pilot run`;
  if (tried === 0) return `${guess}; the simulation is too large for a pilot run`;
  if (unfinished > 0)
    return `${guess}; ${unfinished} of ${formatCount(tried, 'pilot run')} timed out`;
  return `counted in ${formatCount(tried, 'pilot run')} in memory`;
}

function timeText({ starting, measuring, configuring, playing, storing }: Needs['time']): string {
  const parts = { starting, measuring, configuring, running: playing, storing };
  return Object.entries(parts)
    .filter(([, seconds]) => seconds >= 0.05)
    .map(([name, seconds]) => `${name} ${secondsText(seconds)}`)
    .join(', ');
}

function podText({ requests, limits }: Pods): string {
  return `${requests.cpu} CPU, ${requests.memory} memory (at most ${limits.memory})`;
}

function objectsText(objects: Readonly<Record<string, number>>): string {
  return Object.entries(objects)
    .filter(([, count]) => count > 0)
    .map(([kind, count]) => formatCount(count, kind))
    .join(', ');
}

function sum(counts: Readonly<Record<string, number>>): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}
