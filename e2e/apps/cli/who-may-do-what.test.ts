// Reads the table "Who may do what" of docs/operate/security.md, and holds each cell against a real server.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { commandLine, gossip, inFolder } from '../../../src/apps/cli/command.fixture.ts';
import { withReadyState } from '../../../src/member/saved/ready-state.fixture.ts';
import { readNodeOptions } from '../../../src/node/environment.ts';
import { findFreePorts } from '../../../src/server/free-port.fixture.ts';
import { requestStatus } from '../../../src/server/http/status.fixture.ts';
import { ROLE_NAMES } from '../../../src/server/tls/credentials.ts';
import { timedTest } from '../../../src/server/within.fixture.ts';

const TOKEN = '0123456789abcdef';
const NETWORK = '--host=0.0.0.0';
const NODE = ['node', '--peer-port=0'];

/** For each row: the server, and the calls that stand for the right. */
const ROWS = {
  'read and control a host': {
    command: ['host', '--peer-port=0'],
    methods: ['v1.HostService/Describe', 'v1.HostService/Reset'],
  },
  'read and drive a node service': {
    command: NODE,
    methods: ['Gossip/History', 'Gossip/Reset', 'v1.NodeService/InspectNode'],
  },
  'call its `OfferValue`, use its [entries](../guides/entries.md) and [members](../guides/members.md), and stop it if it has a period':
    {
      command: NODE,
      variables: { GOSSIP_PERIOD: '1h', PEER_TOKEN: `peers-${TOKEN}` },
      methods: [
        'v1.NewsService/OfferValue',
        'v1.EntryService/List',
        'v1.EntryService/Put',
        'v1.EntryService/Write',
        'v1.MemberService/List',
        'v1.MemberService/SetTags',
      ],
    },
  'read in the web UI': {
    command: ['serve'],
    methods: ['v1.SimulationService/ListSimulations', 'v1.ClusterService/GetCluster'],
  },
  'start and cancel simulations there': {
    command: ['serve'],
    methods: ['v1.SimulationService/StartSimulations', 'v1.BestService/StartSearch'],
  },
};

/** For each column: how the server is started. */
const COLUMNS = {
  'on loopback': { flags: [] },
  'on a network address': { flags: [NETWORK] },
  'there, with `GOSSIP_TOKEN`': { flags: [NETWORK, '--insecure'], token: TOKEN },
  'there, with `--tls-ca`': {
    flags: [NETWORK, '--tls-cert=host.pem', '--tls-key=host-key.pem', '--tls-ca=ca.pem'],
    hasTls: true,
  },
};

/** For each wording of a cell: the callers that are admitted, or null if the server refuses to start. */
const CELLS = {
  anyone: ['stranger', 'wrong token', 'token'],
  token: ['token'],
  certificate: ['runner certificate'],
  nobody: [],
  'does not apply': null,
};

function readTable(): string[][] {
  const page = readFileSync(new URL('../../../docs/operate/security.md', import.meta.url), 'utf8');
  const [, table] = /## Who may do what\n.*?\n(\|.*?)\n\n/s.exec(page.replaceAll('\r', ''))!;
  return table.split('\n').map((line) => line.slice(2, -2).split(' | '));
}

/** Returns the options of a request for each kind of caller. */
function listCallers(folder: string, hasTls: boolean) {
  const read = (name: string) => readFileSync(join(folder, `${name}.pem`));
  const stranger = hasTls ? { ca: read('ca'), servername: ROLE_NAMES.host } : {};
  const withRole = (role: string) => ({ ...stranger, cert: read(role), key: read(`${role}-key`) });
  return {
    stranger,
    'wrong token': { ...stranger, headers: { 'gossip-token': `${TOKEN}0` } },
    token: { ...stranger, headers: { 'gossip-token': TOKEN } },
    ...(hasTls && {
      'host certificate': withRole('host'),
      'runner certificate': withRole('runner'),
    }),
  };
}

/** Starts a server, and returns for each method the callers that it admits, or null if it refuses to start. */
function findAdmitted(
  { command, methods, variables = {} },
  { flags, token = '', hasTls = false },
  more: string[],
) {
  return inFolder({}, async (folder) => {
    if (hasTls) await gossip('certificates', folder);
    const callers = listCallers(folder, hasTls);
    const [port] = await findFreePorts(1);
    const url = `${hasTls ? 'https' : 'http'}://127.0.0.1:${port}`;
    const own = { HOSTNAME: 'a', NEIGHBORS: 'b=127.0.0.1:1', GOSSIP_TOKEN: token, ...variables };
    // An empty node whose neighbor is down would answer no caller.
    await withReadyState({ ...readNodeOptions(own), stateFile: join(folder, 'a.state') });
    const child = spawn(...commandLine(...command, ...flags, ...more, `--port=${port}`), {
      cwd: folder,
      env: { ...process.env, ...own },
      stdio: 'ignore',
    });
    const ended = once(child, 'close');
    try {
      while ((await requestStatus(`${url}/healthz`, callers.stranger).catch(() => 0)) !== 200) {
        if (child.exitCode === 2) return null;
        assert.is(child.exitCode, null);
        await sleep(50);
      }
      assert.is(await requestStatus(`${url}/metrics`, callers.stranger), hasTls ? 403 : 200);
      return await Promise.all(methods.map((method) => callAs(callers, `${url}/gossip.${method}`)));
    } finally {
      child.kill('SIGKILL');
      await ended;
    }
  });
}

async function callAs(callers: object, url: string): Promise<string[]> {
  const admitted: string[] = [];
  for (const [name, options] of Object.entries(callers)) {
    const status = await requestStatus(url, { ...options, body: '{}' });
    // An admitted call gets 400 if its method cannot use an empty message.
    assert.ok([200, 400, 401, 403].includes(status), `${url}: ${status}`);
    if (status <= 400) admitted.push(name);
  }
  return admitted;
}

const [[, ...columns], , ...rows] = readTable();

test('the table has the rows and columns of this test', () => {
  assert.equal(columns, Object.keys(COLUMNS));
  assert.equal(
    rows.map(([right]) => right),
    Object.keys(ROWS),
  );
});

for (const [right, ...cells] of rows) {
  for (const [index, cell] of cells.entries()) {
    timedTest(`${right}, ${columns[index]}: ${cell}`, async () => {
      const row = ROWS[right];
      const column = COLUMNS[columns[index]];
      const [, who, flag] = /^(.*?)(?:, only with `(.*)`)?$/.exec(cell)!;
      const expected = CELLS[who] && row.methods.map(() => CELLS[who]);
      assert.equal(await findAdmitted(row, column, flag ? [flag] : []), expected);
      if (flag) assert.equal((await findAdmitted(row, column, []))?.flat() ?? [], []);
    });
  }
}

test.run();
