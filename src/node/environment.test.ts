import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../base/errors/errors.ts';
import { readNodeOptions } from './environment.ts';
import { createTestNode, NODE } from './served-node.fixture.ts';

type Variables = Readonly<Record<string, string | undefined>>;

/** Returns the message for NODE with these changes, or '' if the environment is valid. */
async function complaint(variables: Variables): Promise<string> {
  try {
    await createTestNode({ ...NODE, ...variables });
    return '';
  } catch (error) {
    assert.instance(error, GossipError);
    assert.is((error as GossipError).code, 'input');
    return (error as GossipError).message;
  }
}

const FACTOR = { ALGORITHM: 'weighted_factor', COMMUNITY_NEIGHBORS: '', FACTOR: '1.5' };
const MEMORY = { ALGORITHM: 'default_memory', PRIOR_PARTNER_FACTOR: '0.5' };
const BETWEENNESS = {
  ...FACTOR,
  ALGORITHM: 'betweenness_weighted',
  BETWEENNESS_CENTRALITIES_NEIGHBORS: '0.25,0.0',
  WEIGHTING_PARAM_A: '0.5',
};
const PROBABILITIES = {
  ALGORITHM: 'community_probabilities',
  SAME_COMMUNITY_PROBABILITIES_NEIGHBORS: '0.6667,1.0',
};
const COMMUNITY = { ALGORITHM: 'community_based', NEIGHBORING_COMMUNITIES: '0,3' };

const WRONG: readonly (readonly [what: string, variables: Variables, said: RegExp])[] = [
  ['no name', { HOSTNAME: undefined }, /^HOSTNAME is missing: it must be the name/],
  ['an empty name', { HOSTNAME: '' }, /^HOSTNAME is empty: it must be the name/],
  ['a name with a colon', { HOSTNAME: 'a:b' }, /^HOSTNAME is "a:b": it must be the name/],
  [
    'no neighbors',
    { NEIGHBORS: undefined },
    /^NEIGHBORS is missing: it must be a list of neighbors/,
  ],
  ['empty neighbors', { NEIGHBORS: '' }, /^NEIGHBORS is empty: it must be a list of neighbors/],
  ['a gap', { NEIGHBORS: 'a,,b' }, /^NEIGHBORS has nothing at position 2: .* name=host:port/],
  ['an address without a port', { NEIGHBORS: 'a,b=c' }, /^NEIGHBORS has "b=c" at position 2/],
  ['an origin with a path', { ALLOW_ORIGINS: 'http://a/' }, /^ALLOW_ORIGINS has "http:..a." at/],
  ['no truth value', { REQUIRE_TOKEN: 'yes' }, /^REQUIRE_TOKEN is "yes": it must be True or False/],
  ['a neighbor twice', { NEIGHBORS: 'a,b,a:1' }, /^NEIGHBORS lists a twice/],
  ['itself', { NEIGHBORS: 'a,sim-g0-n5' }, /^NEIGHBORS names the node itself, sim-g0-n5/],
  ['an empty algorithm', { ALGORITHM: '' }, /^ALGORITHM is empty/],
  [
    'name an existing PriorityClass',
    { ALGORITHM: 'defalt' },
    /^ALGORITHM: unknown algorithm .* did you mean default/,
  ],
  ['all algorithms', { ALGORITHM: 'all' }, /^ALGORITHM: "all" stands for several algorithms/],
  ['a path', { ALGORITHM: '../x' }, /^ALGORITHM: "..\/x" is not a valid algorithm name/],
  ['empty repetitions', { REPETITIONS: '' }, /^REPETITIONS is empty/],
  ['0 repetitions', { REPETITIONS: '0' }, /^REPETITIONS is 0: it must be an integer from 1/],
  ['half of one', { REPETITIONS: '1.5' }, /^REPETITIONS is "1.5": it must be an integer/],
  ['no value', { NODE_VALUE: undefined }, /^NODE_VALUE is missing: it must be an integer, since/],
  ['an empty value', { NODE_VALUE: '' }, /^NODE_VALUE is empty: it must be an integer/],
  ['a word', { NODE_VALUE: 'x' }, /^NODE_VALUE is "x": it must be an integer/],
  ['a fraction', { NODE_VALUE: '1.5' }, /^NODE_VALUE is "1.5"/],
  ['beyond int32', { NODE_VALUE: '2147483648' }, /^NODE_VALUE is 2147483648.* to 2147483647/],
  [
    'no community',
    { ...FACTOR, COMMUNITY_NEIGHBORS: undefined },
    /^COMMUNITY_NEIGHBORS is missing/,
  ],
  [
    'a stranger',
    { ...FACTOR, COMMUNITY_NEIGHBORS: 'z' },
    /^COMMUNITY_NEIGHBORS names "z": .*NEIGHBORS/,
  ],
  ['a word for it', { ...FACTOR, FACTOR: '1,x' }, /^FACTOR is "x": it must be a finite number/],
  ['hexadecimal', { ...FACTOR, FACTOR: '0x10' }, /^FACTOR is "0x10"/],
  ['infinity', { ...FACTOR, FACTOR: 'Infinity' }, /^FACTOR is "Infinity"/],
  ['factor 0', { ...FACTOR, FACTOR: '0' }, /^FACTOR is 0: it must be greater than 0/],
  ['no such side', { ...FACTOR, FAVOR: 'both' }, /^FAVOR is "both": it must be inside or outside/],
  ['an empty side', { ...FACTOR, FAVOR: '' }, /^FAVOR is empty: it must be inside or outside/],
  ['above 1', { ...MEMORY, PRIOR_PARTNER_FACTOR: '2' }, /^PRIOR_PARTNER_FACTOR is 2: .* at most 1/],
  [
    'a weighting below 0',
    { ...BETWEENNESS, WEIGHTING_PARAM_A: '-0.5' },
    /^WEIGHTING_PARAM_A is -0.5: it must be at least 0/,
  ],
  [
    'no probabilities',
    { ...PROBABILITIES, SAME_COMMUNITY_PROBABILITIES_NEIGHBORS: undefined },
    /^SAME_COMMUNITY_PROBABILITIES_NEIGHBORS is missing: .* each neighbor \(2 here\)/,
  ],
  [
    'probability 0',
    { ...PROBABILITIES, SAME_COMMUNITY_PROBABILITIES_NEIGHBORS: '0.0,1.0' },
    /^SAME_COMMUNITY_PROBABILITIES_NEIGHBORS has 0 at position 1: .* numbers above 0/,
  ],
  [
    'too few',
    { ...PROBABILITIES, SAME_COMMUNITY_PROBABILITIES_NEIGHBORS: '1.0' },
    /^SAME_COMMUNITY_PROBABILITIES_NEIGHBORS has 1 number, but NEIGHBORS has 2 names/,
  ],
  [
    'no communities',
    { ...COMMUNITY, NEIGHBORING_COMMUNITIES: '' },
    /^NEIGHBORING_COMMUNITIES is missing/,
  ],
  [
    'half a community',
    { ...COMMUNITY, NEIGHBORING_COMMUNITIES: '0,0.5' },
    /^NEIGHBORING_COMMUNITIES has 0.5 at position 2/,
  ],
  [
    'too many communities',
    { ...COMMUNITY, NEIGHBORING_COMMUNITIES: '0,1,2' },
    /^NEIGHBORING_COMMUNITIES has 3 numbers, but NEIGHBORS has 2 names/,
  ],
  ['a seed below 0', { SEED: '-1' }, /^SEED is -1: it must be an integer from 0/],
  ['an empty seed', { SEED: '' }, /^SEED is empty: it must be an integer/],
  ['half a hash', { GRAPH_HASH: 'abc' }, /^GRAPH_HASH is "abc": it must be 64 hexadecimal digits/],
  ['an empty hash', { GRAPH_HASH: '' }, /^GRAPH_HASH is empty/],
  ['an empty index', { NODE_INDEX: '' }, /^NODE_INDEX is empty/],
  [
    'a seed without a place',
    { HOSTNAME: 'a', SEED: '1' },
    /^NODE_INDEX is missing, and HOSTNAME \(a\)/,
  ],
  ['a port of words', { PEER_PORT: 'ninety' }, /^PEER_PORT is "ninety": it must be an integer/],
  ['a service link', { GRPC_PORT: 'tcp://127.0.0.1:23811' }, /^GRPC_PORT .* enableServiceLinks/],
  ['one for UDP', { PEER_PORT: 'udp://[::1]:90' }, /^PEER_PORT .* enableServiceLinks/],
  ['a port too large', { GRPC_PORT: '65536' }, /^GRPC_PORT is 65536.* to 65535/],
  ['no such folder', { STRATEGY_DIR: '/no/such' }, /^ALGORITHM: the strategy directory \S+no.such/],
];

for (const kind of ['BETWEENNESS_CENTRALITIES', 'EIGENVECTOR_CENTRALITIES', 'HUB_SCORES']) {
  const variable = `${kind}_NEIGHBORS`;
  const algorithm = {
    BETWEENNESS_CENTRALITIES: 'betweenness_weighted',
    EIGENVECTOR_CENTRALITIES: 'eigenvector_weighted',
    HUB_SCORES: 'hub_score_weighted',
  }[kind];
  const given = { ...BETWEENNESS, ALGORITHM: algorithm };
  for (const [what, list, said] of [
    ['is missing', undefined, 'is missing'],
    ['is empty', '', 'is missing'],
    ['is too short', '0.5', 'has 1 number, but NEIGHBORS has 2 names'],
    ['has a word', '0.5,x', 'has "x" at position 2: it must be a list of numbers from 0 to 1'],
    ['is above 1', '0.5,2', 'has 2 at position 2'],
  ] as const) {
    test(`environment: ${variable} ${what}`, async () => {
      assert.match(
        await complaint({ ...given, [variable]: list }),
        new RegExp(`^${variable} ${said}`),
      );
    });
  }
}

for (const [what, variables, said] of WRONG) {
  test(`environment: ${what}`, async () => {
    const reported = await complaint(variables);
    assert.match(reported, said);
    assert.not.match(reported, '\n', 'one complaint for one mistake');
  });
}

test('environment: reports all problems at once', async () => {
  const variablesOf = async (variables) =>
    (await complaint(variables)).split('\n').map((line) => line.trim().split(' ')[0]);
  const missing = { HOSTNAME: undefined, NEIGHBORS: undefined, NODE_VALUE: undefined };
  assert.equal((await variablesOf({ ...missing, SEED: 'x', REQUIRE_TOKEN: 'True' })).sort(), [
    'GOSSIP_TOKEN',
    'HOSTNAME',
    'NEIGHBORS',
    'NODE_VALUE',
    'SEED',
  ]);
  assert.equal((await variablesOf({ ALGORITHM: 'betweenness_weighted', FACTOR: '0' })).sort(), [
    'BETWEENNESS_CENTRALITIES_NEIGHBORS',
    'COMMUNITY_NEIGHBORS',
    'FACTOR',
  ]);
});

test("environment: HOSTNAME and NEIGHBORS are enough, and parameters have the strategy's defaults", async () => {
  const node = await createTestNode({ HOSTNAME: 'a', NEIGHBORS: 'b=127.0.0.1:9002, c:91,d' });
  assert.equal([...node.weights()], [1, 1, 1]);
  const variables = { HOSTNAME: 'a', NEIGHBORS: 'b=[::1]:1,c', NODE_VALUE: '7' };
  const withMemory = await createTestNode({ ...variables, ALGORITHM: 'default_memory' });
  assert.is(withMemory.meet('b', 9), 7);
  assert.equal([...withMemory.weights()], [0.5, 1]);
});

test('environment: requires only the variables that the algorithm needs', async () => {
  for (const variables of [
    {},
    FACTOR,
    MEMORY,
    BETWEENNESS,
    PROBABILITIES,
    COMMUNITY,
    { ...FACTOR, ALGORITHM: 'WeightedFactor' },
  ]) {
    assert.is(await complaint(variables), '', JSON.stringify(variables));
  }
  const unused = { FACTOR: '', NEIGHBORING_COMMUNITIES: '', STRATEGY_DIR: '' };
  assert.is(await complaint({ ...unused, COMMUNITY_NEIGHBORS: '', HUB_SCORES_NEIGHBORS: '' }), '');
});

test('environment: RANDOM_INITIALIZATION is True or False, in any case', async () => {
  for (const [text, random] of [
    ['False', false],
    ['false', false],
    ['FALSE', false],
    ['True', true],
    ['', false],
  ] as const) {
    const { value } = readNodeOptions({ ...NODE, RANDOM_INITIALIZATION: text });
    assert.is(value === undefined, random, text);
  }
  for (const text of ["'false'", '0', 'false\r', 'no'])
    assert.match(await complaint({ RANDOM_INITIALIZATION: text }), 'it must be True or False');
  const random = { ...NODE, RANDOM_INITIALIZATION: 'True', NODE_VALUE: undefined };
  assert.is(readNodeOptions(random).value, undefined);
});

test("environment: accepts numbers in Python's formats", () => {
  const FACTOR = '1.5,3.0, 0.25,1e-05,2';
  assert.equal(readNodeOptions({ ...NODE, FACTOR }).parameters.factor, [1.5, 3, 0.25, 0.00001, 2]);
  assert.is(readNodeOptions({ ...NODE, NODE_VALUE: '-2147483648' }).value, -(2 ** 31));
});

test.run();
