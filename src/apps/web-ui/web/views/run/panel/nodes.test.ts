import { create } from '@bufbuild/protobuf';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  GetExchangesResponseSchema,
  GetNodeResponseSchema,
} from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { csv } from '../../../charts/download.ts';
import {
  describeRumorExchange,
  describeValueChange,
  findNodes,
  findPartnerValues,
  findRumorChanges,
  neighborRows,
  valueRecords,
} from './nodes.ts';

const NAMES = ['Annabel', 'Bo', 'Joanna', 'anna', 'Ann'];

test('sorts exact matches before prefixes, and prefixes before other matches', () => {
  assert.equal(findNodes(NAMES, ' anna ', 9), [3, 0, 2]);
  assert.equal(findNodes(NAMES, 'ann', 9), [4, 0, 3, 2]);
});

test('limits the number of matches, and finds none for an empty text', () => {
  assert.equal(findNodes(NAMES, 'n', 2), [0, 2]);
  assert.equal(findNodes(NAMES, '  ', 2), []);
  assert.equal(findNodes(NAMES, '.*', 2), []);
});

test('says in words when a node learns and forgets a rumor', () => {
  const said = (...values: (number | null)[]) =>
    findRumorChanges(values, 0).map(({ text, round }) => `${text} ${round}`);
  assert.equal(said(1, 1), []);
  assert.equal(said(0, 0), ['It knows the rumor from 0']);
  assert.equal(said(1, 0, 1, null, 0), [
    'It learns the rumor in 1',
    'It forgets the rumor in 2',
    'It learns the rumor by 4',
  ]);
});

const own = (valueBefore: number, valueAfter: number) => ({
  other: 1,
  otherName: 'db',
  valueBefore,
  valueAfter,
});

test('says whose value an exchange changed', () => {
  assert.is(describeValueChange(own(1, 0)), 'This node’s value went from 1 to 0.');
});

test('says who knew the rumor, and who learned it', () => {
  for (const [exchange, partner, text] of [
    [own(0, 0), [1, 0], 'This node knew the rumor, and db learned it.'],
    [own(0, 0), [1, 1], 'This node knew the rumor, and db did not learn it.'],
    [own(1, 0), [0, 0], 'db knew the rumor, and this node learned it.'],
    [own(0, 0), [0, 0], 'Both knew the rumor already.'],
    [own(1, 1), [1, 1], 'Neither knew the rumor.'],
    [own(0, 0), undefined, 'This node knew the rumor.'],
    [own(1, 1), undefined, 'This node did not learn the rumor.'],
  ] as const)
    assert.is(describeRumorExchange(exchange, partner, 0, false), text);
  assert.match(describeRumorExchange(own(0, 0), [1, 0], 0, true), /learned it in that round\.$/);
});

test('of two exchanges with a partner in a round, finds the last that has taken place', () => {
  const exchanges = create(GetExchangesResponseSchema, {
    initiators: [0, 1, 0],
    partners: [1, 0, 1],
    partnersBefore: [1, 0, 0],
    partnersAfter: [0, 0, 0],
  });
  assert.equal(findPartnerValues(exchanges, [0, 1], 2), [1, 0]);
  assert.equal(findPartnerValues(exchanges, [0, 1], 0), [0, 0]);
  assert.is(findPartnerValues(exchanges, [0, 2], 0), undefined);
});

const story = (weights: number[]) =>
  create(GetNodeResponseSchema, {
    neighbors: weights.map((weight, node) => ({ node, name: `n${node}`, weight })),
    meetings: [{ node: 1, name: 'n1', initiated: 2, answered: 1, lastRound: 4 }],
  });

test('shows the weights of a strategy that picks the highest, with its partner first', () => {
  const neighbors = [1, 3, 3].map((strategyWeight, node) => ({
    node,
    strategyWeight,
    weight: +(node === 2),
  }));
  const rows = neighborRows(create(GetNodeResponseSchema, { neighbors }));
  assert.equal(
    rows.map(({ node, weight, isNext }) => [node, weight, isNext]),
    [
      [2, 3, true],
      [1, 3, false],
      [0, 1, false],
    ],
  );
});

test('sorts neighbors by probability, with their exchanges', () => {
  const rows = neighborRows(story([1, 3, 0]));
  assert.equal(
    rows.map(({ name }) => name),
    ['n1', 'n0', 'n2'],
  );
  assert.equal(
    rows.map(({ chance }) => chance),
    [0.75, 0.25, 0],
  );
  const { asked, answered, lastRound } = rows[0];
  assert.equal([asked, answered, lastRound], [2, 1, 4]);
  assert.is(rows[1].lastRound, null);
});

test('gives neighbors the same probability if all weights are 0', () => {
  assert.equal(
    neighborRows(story([0, 0])).map(({ chance }) => chance),
    [0.5, 0.5],
  );
});

test('handles weights whose sum overflows', () => {
  const { MAX_VALUE } = Number;
  assert.equal(
    neighborRows(story([MAX_VALUE, MAX_VALUE])).map(({ chance }) => chance),
    [0.5, 0.5],
  );
});

const PAINT = { held: Uint8Array.of(1, 0) };

test('returns one CSV record per node', () => {
  const text = csv(valueRecords(['a', 'b, "c"'], Float64Array.of(0.1, 1e21), null, PAINT));
  assert.is(text, 'node,value\na,0.1\n"b, ""c""",1e+21\n');
});

test('finds names without their accents, and tells names apart that differ only in them', () => {
  assert.equal(findNodes(['Bern', 'Zürich-7'], 'zurich-7', 9), [1]);
  assert.equal(findNodes(['Zurich', 'Zürich'], 'Zürich', 9), [1, 0]);
});

test('the CSV of a rumor says who knows it', () => {
  assert.is(
    csv(valueRecords(['a', 'b'], [0, 1], 0, PAINT)),
    'node,rumor\na,knows\nb,does not know\n',
  );
});

test.run();
