// node e2e/kubernetes/tls.ts: checks that hosts only obey their runner, on the cluster that KUBECONFIG names, although
// its network does not restrict access. Also checks that results with tls: off are the same.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { writeHello, writeRequest } from '../../src/hosts/transport/frames.ts';
import { request } from '../../src/hosts/transport/request.fixture.ts';
import { answersIn, bytesOf } from '../../src/hosts/transport/stranger.fixture.ts';
import { HOST_PORT, PEER_PORT } from '../../src/kubernetes/operator/names.ts';
import {
  documented as documentedMetrics,
  exposed,
} from '../../src/server/telemetry/exposed.fixture.ts';
import { makeCertificates } from '../../src/server/tls/make-certificates.ts';
import { TOKEN_HEADER } from '../../src/server/token.ts';
import { documented } from '../../testing/kubernetes/documented.ts';
import { podsOf } from '../../testing/kubernetes/faults.ts';
import {
  apply,
  ended,
  idle,
  kubectl,
  NAMESPACE,
  notComplete,
  objectsInCluster,
  objectsInMemory,
  PATIENCE,
  read,
  remove,
  simulation,
  simulationOf,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { differences } from '../../testing/objects.ts';
import { check, exitCode } from '../../testing/report.ts';
import type { Answered, Attempts } from './tls/stranger.ts';

const KARATE = 'examples/karate.yaml';
const DOCS = 'docs/operate/kubernetes/operate.md';
/** Credentials of the Simulation that the documentation inspects. */
const NAME = 'villages';
const DRIVE = ['Describe', 'Configure', 'Stop'].map((name) => `/gossip.v1.HostService/${name}`);

/** Credentials of another Simulation. */
const forged = await makeCertificates(new Date(Date.now() + 3_600_000));

interface Pod {
  readonly metadata: { readonly name: string };
  readonly status: { readonly podIP: string };
}

apply(KARATE);
const beside = check('tls: off is reported, and gives the same objects as in memory', unencrypted);
try {
  // The number of runs is so large that it is executed until it is deleted.
  apply(
    simulationOf(
      NAME,
      { name: 'karate' },
      { deployment: 'hosts', nodesPerHost: 17, repetitions: 20_000 },
    ),
  );
  apply(idle('stranger', 1));
  await check('a pod with only the token cannot control a host or send it a value', refused);
  await check('a host can be inspected as documented, and has the documented metrics', inspect);
} finally {
  await beside;
  kubectl(['-n', NAMESPACE, 'delete', 'job', 'stranger']);
  await remove(NAME);
}
process.exitCode = exitCode();

async function refused(): Promise<string[]> {
  await until('hosts play', PATIENCE, () => simulation(NAME).status?.state === 'Running');
  await until('the stranger is there', PATIENCE, () => running('job-name=stranger').length > 0);
  const wrong: string[] = [];
  for (const [caller, { calls, frames }] of Object.entries(attempts())) {
    for (const [method, status] of Object.entries(calls))
      if ((status === '200') !== (caller === 'the runner'))
        wrong.push(`${caller} calls ${method}: ${status}`);
    // The certificate of another host is accepted, but then the shared secret is missing.
    const expected = caller === 'a host' ? '0: refusal 1' : '';
    const said = answersIn(Buffer.from(frames, 'hex')).join();
    if (said !== expected) wrong.push(`${caller} gives a value, and is told ${said || 'nothing'}`);
  }
  const { state } = simulation(NAME).status ?? {};
  return state === 'Running' ? wrong : [...wrong, `the Simulation is ${state}`];
}

async function inspect(): Promise<string[]> {
  const said = documented(DOCS, 'Looking into a host');
  const wrong = said.startsWith('Host localhost:') ? [] : [`inspect says ${said.slice(0, 200)}`];
  const found = [...exposed(said).keys()].filter((name) => name.startsWith('gossip_'));
  const expected = [...documentedMetrics(readFileSync(DOCS, 'utf8'), 'host').keys()];
  if (`${found.sort()}` !== `${expected.sort()}`) wrong.push(`it has ${found}, not ${expected}`);
  return wrong;
}

/** The responses of a host to unauthorized callers, and to its runner. */
function attempts(): Record<string, Answered> {
  type Secrets = { items: { data: Record<string, string> }[] };
  const [{ data }] = read<Secrets>('get', 'secret', '-l', `gossip.io/simulation=${NAME}`).items;
  const secret = (key: string) => Buffer.from(data[key], 'base64').toString();
  const credentials = (role: string) => ({
    cert: secret(`${role}-cert.pem`),
    key: secret(`${role}-key.pem`),
  });
  const token = secret('token');
  const frames = bytesOf((frames) => {
    writeHello(frames, token);
    writeRequest(frames, 1, request({ epoch: Date.now() * 2, partner: 0, value: -1 }));
  });
  const [{ status }] = running(podsOf(NAME, 'host'));
  const asked: Attempts = {
    host: status.podIP,
    port: HOST_PORT,
    peerPort: PEER_PORT,
    callers: {
      'who has no certificate': {},
      'a runner of another authority': forged.runner,
      'a host of another authority': forged.host,
      'a host': credentials('host'),
    },
    headers: { [TOKEN_HEADER]: token },
    methods: DRIVE,
    frames: Buffer.from(frames).toString('hex'),
  };
  const [{ metadata }] = running('job-name=stranger');
  const ask = (attempts: Attempts): Record<string, Answered> => {
    const program = ['node', '--input-type=module-typescript', '-', JSON.stringify(attempts)];
    const args = ['-n', NAMESPACE, 'exec', '-i', metadata.name, '--', ...program];
    return JSON.parse(kubectl(args, readFileSync('e2e/kubernetes/tls/stranger.ts', 'utf8')));
  };
  const callers = { 'the runner': credentials('runner') };
  // The other calls of the runner would stop the Simulation.
  return { ...ask(asked), ...ask({ ...asked, callers, methods: DRIVE.slice(0, 1) }) };
}

function running(selector: string): Pod[] {
  const phase = ['--field-selector', 'status.phase=Running'];
  return read<{ items: Pod[] }>('get', 'pods', '-l', selector, ...phase).items;
}

async function unencrypted(): Promise<string[]> {
  const name = 'unencrypted';
  const folder = mkdtempSync(join(tmpdir(), 'gossip-tls-'));
  try {
    const file = join(folder, 'simulation.yaml');
    // Users write `off`, which is false for kubectl and text for gossip.
    const spec = { deployment: 'hosts', nodesPerHost: 17, repetitions: 3, tls: 'off' };
    writeFileSync(file, stringify(simulationOf(name, { name: 'karate' }, spec)));
    apply(file);
    const done = await ended(name, PATIENCE);
    const wrong = notComplete(done);
    if (wrong.length > 0) return wrong;
    const events = kubectl(['-n', NAMESPACE, 'events', '--for', `simulation/${name}`]);
    if (!events.includes('(tls: off)')) wrong.push(`no Event reports the missing encryption`);
    const here = await objectsInMemory([KARATE, file], done.status!.seed!);
    wrong.push(...differences(await objectsInCluster(done), here));
    await remove(name);
    return wrong;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
