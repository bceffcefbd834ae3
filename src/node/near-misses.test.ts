import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { RUNNER_VARIABLES } from '../runner/environment.ts';
import { readNodeOptions, readProgramOptions } from './environment.ts';
import { describeNearMisses } from './near-misses.ts';
import { NODE_VARIABLES } from './variables.ts';

const NODE = { HOSTNAME: 'a', NEIGHBORS: 'b' };

function collectWarnings(variables) {
  const warnings = [];
  readNodeOptions({ ...NODE, ...variables }, (warning) => warnings.push(warning));
  return warnings;
}

test('names a near miss, without its value', () => {
  for (const [name, meant] of Object.entries({
    ALGORITM: 'ALGORITHM',
    algorithm: 'ALGORITHM',
    NODE_VAL: 'NODE_VALUE',
    NODEVALUE: 'NODE_VALUE',
    GPRC_PORT: 'GRPC_PORT',
    FATCOR: 'FACTOR',
    FAVOUR: 'FAVOR',
    ALLOWED_ORIGINS: 'ALLOW_ORIGINS',
    RANDOM_INITIALISATION: 'RANDOM_INITIALIZATION',
    GOSSIP_TOKN: 'GOSSIP_TOKEN',
  }))
    assert.equal(collectWarnings({ [name]: '7' }), [
      `${name} is ignored: if it is meant for Gossip, rename it to ${meant}`,
    ]);
  assert.equal(collectWarnings({ NODE_VAL: '7', NODE_VALUE: '7' }), []);
});

test('ordinary variables are no near misses, for a node or a runner', () => {
  const ordinary =
    `NODE NODE_ENV NODE_VERSION NODE_NAME NODE_ID NODE_IP NODE_PATH NODE_OPTIONS CI_NODE_INDEX HOST
    HOSTTYPE PORT GRPC_HOST grpc_proxy RPC_PORT USER_TOKEN GITHUB_TOKEN GOSSIP_HOSTS_TOKEN GRAPH_PATH VISUAL FLAVOR
    SED SHELL GRPC_SERVICE_PORT GRPC_PORT_80_TCP PEER_SERVICE_HOST SIMULATION_PORT SIMULATION_DIR`.split(
      /\s+/,
    );
  const lists = [NODE_VARIABLES, RUNNER_VARIABLES].map(({ shape }) => Object.keys(shape));
  for (const known of lists)
    for (const name of [...ordinary, ...lists.flat()])
      assert.equal(describeNearMisses({ [name]: '1' }, known), []);
  assert.equal(collectWarnings({ PEERS_PORT: 'tcp://127.0.0.1:90' }), []);
});

test('reads an environment that cannot be listed', () => {
  assert.is(readNodeOptions(new Proxy(NODE, { ownKeys: assert.unreachable })).name, 'a');
});

test('a program refuses a near miss of the algorithm, a parameter or a token', () => {
  for (const name of ['ALGORITM', 'FATCOR', 'PARAMETER', 'GOSSIP_TOKN', 'PEERTOKEN'])
    assert.throws(() => readProgramOptions({ ...NODE, [name]: '7' }), /looks like .* rename it/);
  const both = { ...NODE, ALGORITM: 'untold', ALGORITHM: 'default' };
  assert.is(readProgramOptions(both).algorithm, 'default');
});

test.run();
