// node e2e/kubernetes/time.ts: runs simulations in time by workers on the cluster that KUBECONFIG names, with deploy/try.
// Their results must be those of `gossip run` in memory, byte for byte.
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { openStorage } from '../../src/storage/index.ts';
import {
  apply,
  ended,
  kubectl,
  NAMESPACE,
  notComplete,
  objectsInCluster,
  objectsInMemory,
  PATIENCE,
  remove,
  withoutPlaces,
} from '../../testing/kubernetes/kubectl.ts';
import { differences, objectsOf } from '../../testing/objects.ts';
import { check, exitCode } from '../../testing/report.ts';

const folder = mkdtempSync(join(tmpdir(), 'gossip-time-on-'));
const file = (name: string, text: string): string => {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
};
const links = file(
  'links.csv',
  '# round trips\nfrom,to,weight\na,b,10\nb,a,10\nb,c,25\nc,a,80\nc,d,0.5\n',
);
const groups = file(
  'groups.csv',
  'count,class,region,upload\n8,super,paris,1Gbit\n20,home,ohio,20Mbit\n12,home,tokyo,5Mbit\n',
);
const table = file('table.csv', 'paris,ohio,45\nparis,tokyo,110\nohio,tokyo,75\n');
mkdirSync(join(folder, 'protocols'));
file(
  'protocols/relay.js',
  `import { pow } from 'gossip/protocols';
export default {
  summary: 'a node forwards a new item to all its neighbors',
  description: { caveats: [{ text: 'items cross each edge' }] },
  estimateCost: () => ({ heap: { node: pow(2, 3) } }),
  publish(node, item) {
    for (const peer of node.neighbors()) node.send(peer, item, node.itemBytes);
  },
  receive(node, from, item) {
    if (node.deliver(item, from)) for (const peer of node.neighbors()) node.send(peer, item, node.itemBytes);
  },
};
`,
);

try {
  await check('latencies of edges, two workers', async () => {
    const flags = [links, '--latency', 'edges', '--protocol', 'gossipsub', '--loss', '0.05'];
    const wrong = await sameAsInMemory('links', flags, ['--parallelism', '2']);
    kubectl(['-n', NAMESPACE, 'delete', 'graph', '--ignore-not-found', 'links']);
    return wrong;
  });
  await check('nodes, a table and a custom timed protocol, with a drawn seed', () => {
    const own = ['--protocols', join(folder, 'protocols'), '--protocol', 'relay'];
    return sameAsInMemory('relay', ['--nodes', '60', '--latency', table, '--items', '3', ...own]);
  });
  await check('a node table with uplinks, and nodes that are selected by their attributes', () => {
    const network = ['--node-table', groups, '--latency', table, '--upload', 'nodes'];
    const selected = ['--source', 'class=home', '--partition', 'region=tokyo@1s-4s'];
    const items = ['--protocol', 'gossipsub', '--items', '3', '--item-size', '16KiB'];
    return sameAsInMemory('groups', [...network, ...selected, ...items]);
  });
  await check('swim without items, two workers', () => {
    const flags = [
      '--nodes',
      '60',
      '--protocol',
      'swim',
      '--latency',
      'regions',
      '--crash',
      '1@5s',
    ];
    return sameAsInMemory('members', flags, ['--parallelism', '2']);
  });
  await check('a rolling restart with leaves, and a schedule', () => {
    const rollout = '--rolling-restart all@5s:batch=5:wait=5s:leave=true';
    const schedule = '--partition name=0@5s-10s --partition 2@20s-25s --loss 0.3@10s-20s';
    return sameAsInMemory(
      'rollout',
      `--nodes 20 --protocol swim ${rollout} ${schedule}`.split(' '),
    );
  });
  await check('a custom protocol on top of hyparview', () => {
    const own = ['--protocols', join(folder, 'protocols'), '--protocol', 'relay+hyparview'];
    return sameAsInMemory('joined', ['--nodes', '60', '--items', '3', ...own]);
  });
  await check('a Simulation with nodes and regions, without a Graph', resource);
} finally {
  rmSync(folder, { recursive: true });
}
process.exitCode = exitCode();

async function sameAsInMemory(name: string, flags: string[], how: string[] = []) {
  const run = async (place: string, ...more: string[]) => {
    const results = join(folder, name, place);
    const named = ['--name', name, '--repetitions', '4', '--results', results];
    const command = ['bin/gossip.js', 'run', ...flags, ...named, ...more];
    const { stdout } = await promisify(execFile)(process.execPath, command);
    const objects = withoutPlaces(await objectsOf(await openStorage(results, {})));
    // A cluster selects its graph by a label.
    for (const [key, text] of objects)
      objects.set(key, text.replace(/"matchLabels": \{[^}]*\}/, '"matchLabels": {}'));
    return { stdout, objects };
  };
  const there = await run('there', '--on', 'kubernetes', '--namespace', NAMESPACE, ...how);
  const here = await run('here', '--seed', /\bseed (\d+)/i.exec(there.stdout)![1]);
  await remove(`${name}-default`);
  return [
    ...(there.stdout === here.stdout ? [] : ['the answers differ', there.stdout, here.stdout]),
    ...(here.objects.size === 0 ? ['there are no objects'] : []),
    ...differences(there.objects, here.objects).map((key) => `differs: ${key}`),
  ];
}

async function resource(): Promise<string[]> {
  const spec = { nodes: 200, latency: 'regions:eastus,japaneast', repetitions: 4, seed: 3 };
  const simulation = {
    apiVersion: 'gossip.io/v1',
    kind: 'Simulation',
    metadata: { name: 'regions' },
    spec: { ...spec, deployment: 'memory', parallelism: 2 },
  };
  apply(simulation);
  const last = await ended('regions', PATIENCE);
  const wrong = notComplete(last);
  if (wrong.length === 0) {
    const there = await objectsInCluster(last);
    const here = await objectsInMemory([simulation], 3);
    wrong.push(...differences(there, here).map((key) => `differs: ${key}`));
  }
  await remove('regions');
  return wrong;
}
