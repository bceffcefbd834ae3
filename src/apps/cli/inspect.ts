import { toJson } from '@bufbuild/protobuf';
import { Command, Option } from 'commander';
import { inputError } from '../../base/errors/index.ts';
import {
  type DescribeResponse,
  ExplainResponseSchema,
  type InspectResponse,
  InspectResponseSchema,
  WatchResponseSchema,
} from '../../base/gen/gossip/v1/host_pb.ts';
import { createInspector, type Inspector } from '../../cluster/host/client/inspector.ts';
import { parseAddress } from '../../cluster/transport/address.ts';
import { formatExamples } from './flags/examples.ts';
import { createChoiceOption } from './flags/flags.ts';
import { credentialsOf, guardToken, type TlsFlags, tlsOptions } from './flags/tls-flags.ts';
import { explanationText, hostText, roundText } from './terminal/inspect-text.ts';
import { notice } from './terminal/print.ts';

interface InspectFlags extends TlsFlags {
  readonly watch?: boolean;
  readonly why?: string;
  readonly format: 'table' | 'json';
}

const INTERRUPTED = 130;
/** Includes fields that are 0 or empty in the JSON. */
const ALL = { alwaysEmitImplicit: true } as const;

/** Creates `gossip inspect ADDRESS`, which shows the state of a running host. */
export function inspectCommand(done: (code: number) => void): Command {
  const command = new Command('inspect')
    .summary('show the nodes of a running host')
    .description(
      'show the nodes of a running host: values, weights and last exchanges\n\nIf the host requires a token, set GOSSIP_TOKEN.',
    )
    .argument('<address>', 'address of the host, as host:port')
    .addOption(new Option('--watch', 'print every round until the host stops').conflicts('why'))
    .option('--why <node>', 'explain why this node chose its last partner')
    .addOption(
      createChoiceOption('--format <format>', 'output format', ['table', 'json']).default('table'),
    )
    .addHelpText(
      'after',
      formatExamples(
        'gossip inspect localhost:50051 --watch',
        'gossip inspect localhost:50051 --why 5',
      ),
    );
  return tlsOptions(command).action(async (address: string, flags: InspectFlags) => {
    const token = process.env.GOSSIP_TOKEN ?? '';
    const credentials = await credentialsOf(flags);
    guardToken({ token, addresses: [parseAddress(address)], credentials }, flags, notice);
    const inspector = createInspector(address, { token, credentials });
    try {
      if (flags.why !== undefined) await explain(inspector, flags.why, flags.format);
      else if (flags.watch) done(await watch(inspector, flags.format));
      else await show(inspector, address, flags.format);
    } finally {
      inspector.close();
    }
  });
}

async function show(
  inspector: Inspector,
  address: string,
  format: InspectFlags['format'],
): Promise<void> {
  const [host, held]: [DescribeResponse, InspectResponse] = await Promise.all([
    inspector.describe(),
    inspector.inspect(),
  ]);
  if (format === 'table') return console.log(hostText(address, host, held));
  const { version, peerPort, nodeCount } = host;
  const json = toJson(InspectResponseSchema, held, ALL);
  console.log(JSON.stringify({ version, peerPort, nodeCount, ...(json as object) }, null, 2));
}

async function explain(
  inspector: Inspector,
  name: string,
  format: InspectFlags['format'],
): Promise<void> {
  const { nodes } = await inspector.inspect();
  const node = nodes.find((node) => node.name === name)?.node;
  if (node === undefined) throw inputError(notHeld(name, nodes));
  const explained = await inspector.explain(node);
  if (format === 'table') return console.log(explanationText(explained));
  console.log(JSON.stringify(toJson(ExplainResponseSchema, explained, ALL), null, 2));
}

function notHeld(name: string, nodes: InspectResponse['nodes']): string {
  if (nodes.length === 0) return 'the host has not started a run yet: try again during a run';
  const some = nodes.slice(0, 5).map(({ name }) => name);
  const more = nodes.length > some.length ? `, … (${nodes.length} in all)` : '';
  return `this host does not have node ${name}; it has ${some.join(', ')}${more}`;
}

/** Prints rounds until the host closes the stream or Ctrl-C is pressed. Returns the exit code. */
async function watch(inspector: Inspector, format: InspectFlags['format']): Promise<number> {
  const interrupt = new AbortController();
  const listener = () => interrupt.abort();
  process.once('SIGINT', listener);
  let names = new Map<number, string>();
  let epoch = 0n;
  try {
    for await (const round of inspector.watch(interrupt.signal)) {
      if (format === 'json') {
        console.log(JSON.stringify(toJson(WatchResponseSchema, round, ALL)));
        continue;
      }
      if (round.epoch !== epoch) {
        const { nodes } = await inspector.inspect();
        names = new Map(nodes.map(({ node, name }) => [node, name]));
        epoch = round.epoch;
      }
      console.log(roundText(round, names));
    }
  } finally {
    process.off('SIGINT', listener);
  }
  return interrupt.signal.aborted ? INTERRUPTED : 0;
}
