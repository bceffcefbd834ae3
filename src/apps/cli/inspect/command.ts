import { toJson } from '@bufbuild/protobuf';
import { type Command, Option } from 'commander';
import { GossipError, inputError } from '../../../base/errors/index.ts';
import {
  type DescribeResponse,
  type ExplainResponse,
  ExplainResponseSchema,
  Fate,
  type InspectResponse,
  InspectResponseSchema,
  type LastExchange,
  type Neighbor,
  type WatchResponse,
  WatchResponseSchema,
} from '../../../base/gen/gossip/v1/host_pb.ts';
import { type NodeState, NodeStateSchema } from '../../../base/gen/gossip/v1/node_pb.ts';
import { readSecret } from '../../../base/schema/secret.ts';
import { visibleLine } from '../../../base/text/index.ts';
import { createInspector, type Inspector } from '../../../hosts/client/inspector.ts';
import { type ConnectedNode, pollNode } from '../../../node/client.ts';
import { findNodeServices } from '../../../node/find.ts';
import { formatWeight, pickProbabilities, picksHighest } from '../../../node/state.ts';
import type { Identity } from '../../../server/caller.ts';
import { parseEndpoint } from '../../../server/endpoint.ts';
import { createChoiceOption } from '../flags/flags.ts';
import {
  guardToken,
  loadClientCredentials,
  type TlsFlags,
  tlsOptions,
} from '../flags/tls-flags.ts';
import { DocumentedCommand } from '../program/help/documented-command.ts';
import { exitCodeOf, onSignals } from '../terminal/interruption.ts';
import { liveLine, liveText, shouldPrint } from '../terminal/live-status.ts';
import {
  isWorthLine,
  NEXT_PICK_NOTE,
  nodeLine,
  nodeText,
  weightText,
} from '../terminal/node-state.ts';
import { notice } from '../terminal/print.ts';
import { plainTable } from '../terminal/table.ts';
import { listNotAlive } from './members.ts';

interface InspectFlags extends TlsFlags {
  readonly watch?: boolean;
  readonly why?: string;
  readonly format: 'table' | 'json';
}

/** Options that keep fields in the JSON output even if they are 0 or empty. Protobuf omits such fields by default. */
const JSON_OPTIONS = { alwaysEmitImplicit: true } as const;

/** Creates `gossip inspect ADDRESS`, which shows the state of a running host or node service. */
export function inspectCommand(done: (code: number) => void): Command {
  const command = new DocumentedCommand('inspect')
    .summary('show a running node service, or the nodes of a host')
    .description(
      'show the nodes of a running host, with their values, neighbor weights and last exchanges; during a live run, show the elapsed time, the messages, and how far the host lags behind the clock\n\nFor a node service, show its value, history, neighbors and weights. If it takes its own turns, show its period, its turns and its numbers of entries and of members by status instead of the history, and when each neighbor last answered, by the clock of the node. If you may read its entries, also name the members that are not alive.\n\nIf the host or node requires a token, set GOSSIP_TOKEN.',
    )
    .argument('<address>', 'address of the host or node service, as host:port or as a URL')
    .addOption(
      new Option(
        '--watch',
        'print a line after every round (once per second in a live run, and when the state of a node service has changed; for a node that takes its own turns, the table format omits changes other than those of its value, of its numbers of entries and members, and of the neighbors that answer), until the host stops',
      ).conflicts('why'),
    )
    .option(
      '--why <node>',
      'explain why this node chose its most recent partner (only for hosts that run in rounds, not for node services)',
    )
    .addOption(
      createChoiceOption('--format <format>', 'output format', ['table', 'json']).default('table'),
    )
    .examples('gossip inspect localhost:50051 --watch', 'gossip inspect localhost:50051 --why 5');
  return tlsOptions(command).action(async (address: string, flags: InspectFlags) => {
    const token = readSecret('GOSSIP_TOKEN', process.env.GOSSIP_TOKEN);
    const credentials = await loadClientCredentials(flags);
    guardToken({ token, addresses: [parseEndpoint(address)], credentials }, flags, notice);
    const inspector = createInspector(address, { token, credentials });
    try {
      const found = await describeServer(inspector, address, { token, credentials });
      if ('client' in found) return done(await inspectNode(found, flags));
      if (flags.why !== undefined) await explain(inspector, flags.why, flags.format);
      else if (flags.watch)
        done(await untilInterrupted((signal) => watch(inspector, flags.format, signal)));
      else await show(inspector, address, found, flags.format);
    } finally {
      inspector.close();
    }
  });
}

/** Describes the host at the address, or else connects to the node service there. */
async function describeServer(
  inspector: Inspector,
  address: string,
  identity: Identity,
): Promise<DescribeResponse | ConnectedNode> {
  try {
    return await inspector.describe();
  } catch (hostError) {
    const [node] = await findNodeServices([address], identity, { hostError });
    return node;
  }
}

/** Shows or watches a node service, and returns the exit code. */
async function inspectNode(
  node: ConnectedNode,
  { why, watch, format }: InspectFlags,
): Promise<number> {
  const toJsonText = (state: NodeState, indent?: number) =>
    JSON.stringify(toJson(NodeStateSchema, state, JSON_OPTIONS), null, indent);
  if (!watch) {
    const notAlive = why === undefined && format !== 'json' ? await listNotAlive(node) : [];
    node.client.close();
    if (why !== undefined)
      throw inputError(
        '--why needs a host, but this is a node service, which does not record its picks: remove --why to see its weights',
      );
    if (format === 'json') console.log(toJsonText(node.state, 2));
    else console.log(nodeText(node.address, node.state, notAlive));
    return 0;
  }
  return untilInterrupted(async (signal) => {
    try {
      let before: NodeState | undefined;
      for await (const state of pollNode(node, signal)) {
        if (format === 'json') console.log(toJsonText(state));
        else if (isWorthLine(state, before)) console.log(nodeLine(state));
        before = state;
      }
    } catch (error) {
      if (!(error instanceof GossipError)) throw error;
      notice(`the node at ${node.address} has stopped answering`);
    }
  });
}

/** Runs work that ends when its signal aborts, which Ctrl-C causes. Returns the exit code. */
async function untilInterrupted(work: (signal: AbortSignal) => Promise<void>): Promise<number> {
  const { signal, stop } = onSignals();
  await work(signal).finally(stop);
  return signal.aborted ? exitCodeOf(signal) : 0;
}

async function show(
  inspector: Inspector,
  address: string,
  host: DescribeResponse,
  format: InspectFlags['format'],
): Promise<void> {
  const state = await inspector.inspect();
  if (format === 'table') return console.log(hostText(address, host, state));
  const { version, peerPort, nodeCount } = host;
  const json = toJson(InspectResponseSchema, state, JSON_OPTIONS);
  console.log(JSON.stringify({ version, peerPort, nodeCount, ...(json as object) }, null, 2));
}

async function explain(
  inspector: Inspector,
  name: string,
  format: InspectFlags['format'],
): Promise<void> {
  const { nodes, live } = await inspector.inspect();
  if (live !== undefined) {
    throw inputError(
      '--why only works for round-based runs, but this host executes live runs, which do not record partner choices: remove --why, or use --watch instead',
    );
  }
  const node = nodes.find((node) => node.name === name)?.node;
  if (node === undefined) throw inputError(describeUnknownNode(name, nodes));
  const explained = await inspector.explain(node);
  if (format === 'table') return console.log(explanationText(explained));
  console.log(JSON.stringify(toJson(ExplainResponseSchema, explained, JSON_OPTIONS), null, 2));
}

function describeUnknownNode(name: string, nodes: InspectResponse['nodes']): string {
  if (nodes.length === 0) return 'the host has not started a run yet: try again during a run';
  const shown = nodes.slice(0, 5).map(({ name }) => name);
  const more = nodes.length > shown.length ? `, … (${nodes.length} in total)` : '';
  return `this host has no node named ${name}; its nodes are ${shown.join(', ')}${more}`;
}

/**
 * Prints the host's progress, round by round or as status lines of a live run. Stops when the host closes the stream or
 * the signal aborts.
 */
async function watch(
  inspector: Inspector,
  format: InspectFlags['format'],
  signal: AbortSignal,
): Promise<void> {
  let names = new Map<number, string>();
  let epoch = 0n;
  let before: WatchResponse | undefined;
  for await (const round of inspector.watch(signal)) {
    if (!shouldPrint(round, before)) continue;
    before = round;
    if (format === 'json') {
      console.log(JSON.stringify(toJson(WatchResponseSchema, round, JSON_OPTIONS)));
      continue;
    }
    if (round.live !== undefined) {
      console.log(liveLine(round.live));
      continue;
    }
    if (round.epoch !== epoch) {
      const { nodes } = await inspector.inspect();
      names = new Map(nodes.map(({ node, name }) => [node, name]));
      epoch = round.epoch;
    }
    console.log(roundText(round, names));
  }
}

/** Maximum number of neighbors, and of node values, to print per line. */
const MAX_NEIGHBORS = 8;
const MAX_VALUES = 16;

/** Returns which message of an exchange was dropped by a simulated fault, or null if neither was. */
function lostMessage({ fate }: LastExchange): string | null {
  if (fate === Fate.REQUEST_LOST) return 'request';
  return fate === Fate.REPLY_LOST ? 'reply' : null;
}

/** Formats the state of a host for `gossip inspect`. */
function hostText(address: string, host: DescribeResponse, state: InspectResponse): string {
  const { version, peerPort, nodeCount } = host;
  const lines = [`Host ${address}: gossip ${visibleLine(version)}, peer port ${peerPort}`];
  if (host.epoch === 0n) return [...lines, 'not configured yet'].join('\n');
  if (state.live !== undefined) {
    const count = host.nodes.reduce((sum, { first, end }) => sum + end - first, 0);
    const place = `epoch ${state.epoch}; ${count} of ${nodeCount} nodes`;
    return [...lines, place, '', liveText(state.live)].join('\n');
  }
  if (state.nodes.length === 0) return [...lines, 'configured; no run started yet'].join('\n');
  lines.push(
    `epoch ${state.epoch}, repetition ${state.repetition}, round ${state.round}; ${state.nodes.length} of ${nodeCount} nodes`,
    '',
    plainTable(
      ['node', 'value', 'participations', 'weights of its neighbors', 'last exchange'],
      state.nodes.map(({ name, value, participations, neighbors, lastExchange }) => [
        visibleLine(name),
        String(value),
        String(participations),
        weightsText(neighbors),
        lastExchange === undefined ? '-' : exchangeText(lastExchange),
      ]),
      ['left', 'right', 'right', 'left', 'left'],
    ),
  );
  if (state.nodes.some(({ neighbors }) => picksHighest(neighbors))) lines.push('', NEXT_PICK_NOTE);
  return lines.join('\n');
}

/** Formats the output of `gossip inspect --why`, which explains how a node chose its last partner. */
function explanationText(explained: ExplainResponse): string {
  const exchange = explained.exchange!;
  const { round, turn, otherName, valueBefore, valueAfter } = exchange;
  const changed =
    valueBefore === valueAfter
      ? `kept its value ${valueAfter}`
      : `went from ${valueBefore} to ${valueAfter}`;
  const lost = lostMessage(exchange);
  return [
    `Node ${visibleLine(explained.name)} picked ${visibleLine(otherName)} in round ${round}, turn ${turn}, and ${changed}.${lost === null ? '' : ` The ${lost} was lost (simulated fault).`}`,
    '',
    picksHighest(explained.neighbors) ? rankingText(explained) : drawText(explained),
  ].join('\n');
}

function drawText({ neighbors, exchange, draws, derivation }: ExplainResponse): string {
  const probabilities = pickProbabilities(neighbors);
  const table = plainTable(
    ['neighbor', 'weight', 'probability', ''],
    neighbors.map(({ name, weight, node }, slot) => [
      visibleLine(name),
      String(weight),
      `${(100 * probabilities[slot]).toFixed(1)} %`,
      node === exchange!.other ? 'picked' : '',
    ]),
    ['left', 'right', 'right', 'left'],
  );
  return `${table}\n\n${draws.length > 1 ? 'Draws' : 'Draw'}: ${visibleLine(derivation)}.`;
}

function rankingText({ neighbors, derivation }: ExplainResponse): string {
  const table = plainTable(
    ['neighbor', 'weight', ''],
    neighbors.map(({ name, weight, strategyWeight }) => [
      visibleLine(name),
      formatWeight(strategyWeight!),
      weight > 0 ? 'picked' : '',
    ]),
    ['left', 'right', 'left'],
  );
  return `${table}\n\nNo partner was drawn: ${visibleLine(derivation)}.`;
}

/**
 * Formats a round as one line for `gossip inspect --watch`.
 *
 * @param names the names of the nodes, by node index
 */
export function roundText(
  { repetition, round, nodes }: WatchResponse,
  names: ReadonlyMap<number, string>,
): string {
  const values = nodes
    .slice(0, MAX_VALUES)
    .map(({ node, value }) => `${visibleLine(names.get(node) ?? String(node))}: ${value}`);
  const all =
    nodes.length > MAX_VALUES
      ? [`${new Set(nodes.map(({ value }) => value)).size} values among ${nodes.length} nodes`]
      : [];
  return [
    `repetition ${repetition}, round ${round}`,
    ...all,
    values.join(', ') + (all.length > 0 ? ' …' : ''),
  ].join('; ');
}

function weightsText(neighbors: readonly Neighbor[]): string {
  // The next partners come first, so that they are not cut off.
  const ordered = picksHighest(neighbors)
    ? neighbors.toSorted((a, b) => b.weight - a.weight)
    : neighbors;
  const shown = ordered
    .slice(0, MAX_NEIGHBORS)
    .map((neighbor) => `${visibleLine(neighbor.name)}: ${weightText(neighbor)}`);
  const more = neighbors.length - shown.length;
  return shown.join(', ') + (more > 0 ? `, … ${more} more` : '');
}

function exchangeText(exchange: LastExchange): string {
  const { round, initiated, otherName, valueBefore, valueAfter } = exchange;
  const who = initiated
    ? `picked ${visibleLine(otherName)}`
    : `picked by ${visibleLine(otherName)}`;
  const lost = lostMessage(exchange);
  return `round ${round}, ${who}, ${valueBefore} to ${valueAfter}${lost === null ? '' : `, ${lost} lost`}`;
}
