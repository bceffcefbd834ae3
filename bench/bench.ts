/** Measures the host. HELP lists the tables. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { ENTRY_ROWS } from './member/entries.ts';
import { MEMBER_ROWS } from './member/members.ts';
import { measureRows } from './member/rows.ts';
import { measureNodeServices, NODE_SERVICE_ROWS } from './node/node-services.ts';
import { MORE_PROTOCOL_ROWS, measureProtocols, PROTOCOL_ROWS } from './simulator/protocols.ts';
import { MORE_ROWS, measureRounds, ROWS, type Row, type Table } from './simulator/rounds.ts';

const ALL_ROWS = [...ROWS, ...MORE_ROWS];
const namesOf = (rows: readonly Row[]): string => rows.map(({ name }) => name).join(', ');
const FEWEST_NODES = 100;
const MAX_NODES = 2 ** 22;

const HELP = `npm run bench -- [flags]

Without flags: rounds and the event engine, each beside loops in C.

Only rounds:
  --rows <a,b,…>       all, or some of the default rows:
                       ${namesOf(ROWS)}
                       and of these:
                       ${namesOf(MORE_ROWS)}
  --nodes <n,…>        sizes of the graph, from ${FEWEST_NODES} to ${MAX_NODES} (default: 10000,100000)
  --seconds <s>        time for the pairs of each row and size (default: 0.6)
  --beside <checkout>  also run the rows with the sources of this checkout
To profile a row: node --cpu-prof bench/bench.ts --rows push --nodes 10000 --seconds 5
It writes two profiles; the row's has the later time in its name.

Timed protocols, as whole commands:
  --protocols [a,b,…] [--beside <checkout>]
                       all, or some of the default rows:
                       ${Object.keys(PROTOCOL_ROWS).join(', ')}
                       and of these:
                       ${Object.keys(MORE_PROTOCOL_ROWS).join(', ')}

Node services and their runner, with MinIO, on Linux:
  --node-services [a,b,…] [--beside <checkout>]
                       all, or some of ${Object.keys(NODE_SERVICE_ROWS).join(', ')}

Members beside memberlist, with Go, as root on Linux:
  --entries [a,b,…]    the entries of 50 members: all, or some of ${Object.keys(ENTRY_ROWS).join(', ')}
  --members [a,b,…]    failures, writes and joins: all, or some of ${Object.keys(MEMBER_ROWS).join(', ')}

One of the other measurements:
  --state-file         Put on a node with STATE_FILE, beside one without and a bare synced write
  --store              expiry, ephemeral entries, a slow link, and a million short-lived keys
  --calls              the CPU of Get, Put and Write beside etcd's, which must be on the PATH
  --client             gossip kv, and a node whose watchers stall
  --interfaces         entries and members through each interface, on the runtime at hand
  --time               the event engine up to a million nodes, and with many items
  --epidemics          sir and cascade, beside graph-tool and cynetdiff
  --best               whole commands of gossip best, up to 100,000 nodes
  --learning           strategies that learn, beside default_complex_memory`;

try {
  const flag = { type: 'boolean' } as const;
  const text = { type: 'string' } as const;
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      rows: text,
      nodes: text,
      seconds: text,
      beside: text,
      help: flag,
      time: flag,
      protocols: flag,
      'node-services': flag,
      entries: flag,
      members: flag,
      'state-file': flag,
      store: flag,
      calls: flag,
      client: flag,
      interfaces: flag,
      epidemics: flag,
      best: flag,
      learning: flag,
    },
  });
  const others = {
    time: async () => (await import('./simulator/events.ts')).measureEvents(createFolder()),
    protocols: () =>
      measureProtocols(parseProtocolRows(positionals[0]), createFolder(), table.beside),
    'node-services': () =>
      measureNodeServices(
        parseRows('--node-services', positionals[0] ?? 'all', Object.keys(NODE_SERVICE_ROWS)),
        table.beside,
      ),
    entries: () =>
      measureRows(
        ENTRY_ROWS,
        parseRows('--entries', positionals[0] ?? 'all', Object.keys(ENTRY_ROWS)),
        createFolder(),
      ),
    members: () =>
      measureRows(
        MEMBER_ROWS,
        parseRows('--members', positionals[0] ?? 'all', Object.keys(MEMBER_ROWS)),
        createFolder(),
      ),
    'state-file': async () =>
      (await import('./member/state-file.ts')).measureStateFile(createFolder()),
    store: async () => (await import('./member/store/store.ts')).measureStore(createFolder()),
    calls: async () => (await import('./node/calls/etcd.ts')).compareWithEtcd(createFolder()),
    client: async () => (await import('./client/client.ts')).measureClient(createFolder()),
    interfaces: async () =>
      (await import('./client/interfaces.ts')).measureInterfaces(createFolder()),
    epidemics: async () =>
      (await import('./simulator/epidemics.ts')).compareEpidemics(createFolder()),
    best: async () => (await import('./analysis/best.ts')).measureBest(createFolder()),
    learning: async () => (await import('./simulator/learning.ts')).measureLearning(createFolder()),
  };
  const hasOwnRows = values.protocols || values['node-services'];
  const given = Object.keys(values).filter((name) => !(name === 'beside' && hasOwnRows));
  const other = given.find((name): name is keyof typeof others => name in others);
  if (values.help) {
    console.log(HELP);
    process.exit();
  }
  if (other !== undefined && given.length > 1) {
    throw new Error(
      `--${given.join(' and --')} are of different measurements: run them one by one`,
    );
  }
  if (!values.entries && !values.members && !hasOwnRows && positionals.length > 0) {
    throw new Error(`${positionals[0]} is no flag: --help lists them`);
  }
  const table = tableOf(values);
  console.log(`${cpus()[0].model}, JavaScript engine V8 ${process.versions.v8}, one thread`);
  if (other !== undefined) await others[other]();
  else {
    const folder = createFolder();
    await measureRounds(table, folder);
    if (given.length === 0) await (await import('./simulator/events.ts')).compareFlood(folder);
  }
  console.log('Results were not written.');
} catch (error) {
  console.error(`bench: ${(error as Error).message}`);
  // The child processes of a measurement would keep this one alive.
  process.exit(1);
}

/** Creates a folder that is removed when the process ends. */
function createFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-bench-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  process.once('SIGINT', () => process.exit(130));
  return folder;
}

function parseProtocolRows(list?: string): string[] {
  if (list === undefined) return Object.keys(PROTOCOL_ROWS);
  return parseRows('--protocols', list, Object.keys({ ...PROTOCOL_ROWS, ...MORE_PROTOCOL_ROWS }));
}

/** Returns the names in the list that a flag gives: `all`, or some of the known names. */
function parseRows(flag: string, list: string, known: string[]): string[] {
  const names = list === 'all' ? known : list.split(',');
  const unknown = names.find((name) => !known.includes(name));
  if (unknown === undefined) return names;
  throw new Error(
    `${flag} ${list}: there is no row "${unknown}"; use all, or some of ${known.join(', ')}`,
  );
}

/** Returns the table of rounds that the flags ask for. */
function tableOf(flags: {
  rows?: string;
  nodes?: string;
  seconds?: string;
  beside?: string;
}): Table {
  const { rows, nodes = '10000,100000', seconds = '0.6' } = flags;
  const sizes = nodes.split(',').map(Number);
  if (!sizes.every((size) => Number.isInteger(size) && size >= FEWEST_NODES && size <= MAX_NODES)) {
    throw new Error(
      `--nodes ${nodes}: give integers from ${FEWEST_NODES} to ${MAX_NODES}, such as 1000,10000`,
    );
  }
  if (!(Number(seconds) > 0 && Number(seconds) <= 3600)) {
    throw new Error(`--seconds ${seconds}: give a number above 0 and up to 3600, such as 5`);
  }
  // npm runs scripts in the root of the checkout.
  const beside = flags.beside && resolve(process.env.INIT_CWD ?? '', flags.beside);
  if (
    beside !== undefined &&
    !['src/apps', 'node_modules'].every((path) => existsSync(join(beside, path)))
  ) {
    throw new Error(`--beside ${flags.beside}: name a checkout of Gossip in which npm ci has run`);
  }
  const byName = new Map(ALL_ROWS.map((row) => [row.name, row]));
  const chosen =
    rows === undefined
      ? ROWS
      : parseRows('--rows', rows, [...byName.keys()]).map((name) => byName.get(name)!);
  return { rows: chosen, sizes, seconds: Number(seconds), beside };
}
