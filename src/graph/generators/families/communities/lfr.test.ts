import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey } from '../../../../base/random/index.ts';
import { checkSimple } from '../../check-simple.fixture.ts';
import lfr from './lfr.ts';
import { planted } from './planted.fixture.ts';

const PARAMETERS = {
  nodeCount: 2000,
  averageDegree: 15,
  maximumDegree: 50,
  degreeExponent: 2.5,
  sizeExponent: 1.5,
  mixing: 0.3,
  minimumCommunitySize: 20,
  maximumCommunitySize: 80,
};

test('makes graphs with the requested degrees, sizes and mixing', () => {
  for (const mixing of [0, 0.1, 0.3, 0.6, 1]) {
    const made = lfr.make({ ...PARAMETERS, mixing }, deriveKey([4]));
    checkSimple(made.graph);
    const { degrees, sizes, mixing: found, inside } = planted(made);
    assert.ok(Math.max(...degrees) <= 50);
    assert.ok(sizes.every((size) => size >= 20 && size <= 80));
    assert.ok(Math.abs(found - mixing) < 0.002, `${found}, not ${mixing}`);
    const unlike = degrees.filter((degree, i) => Math.abs(inside[i] - (1 - mixing) * degree) >= 1);
    assert.ok(unlike.length < 40, `${unlike.length} nodes`);
  }
});

test('has the requested average degree and slope of degrees: normal, level 0.001', () => {
  let sum = 0;
  let squares = 0;
  let low = 0;
  let middle = 0;
  const nodes = 5 * 2000;
  for (let seed = 0; seed < 5; seed++) {
    for (const degree of planted(lfr.make(PARAMETERS, deriveKey([seed]))).degrees) {
      sum += degree;
      squares += degree * degree;
      if (degree === 10) low++;
      if (degree === 20) middle++;
    }
  }
  const deviation = Math.sqrt(squares / nodes - (sum / nodes) ** 2);
  assert.ok(Math.abs(sum / nodes - 15) < (3.29 * deviation) / Math.sqrt(nodes), `${sum / nodes}`);
  const logRatio = Math.log(low / middle) - 2.5 * Math.LN2;
  assert.ok(Math.abs(logRatio) < 3.29 * Math.sqrt(1 / low + 1 / middle), `${low}, ${middle}`);
});

test('rejects impossible parameters and suggests changes', () => {
  const wrong: [Partial<typeof PARAMETERS>, RegExp][] = [
    [{ maximumDegree: 2000 }, /lower maximumDegree/],
    [{ averageDegree: 60 }, /averageDegree is above maximumDegree/],
    [{ averageDegree: 1 }, /raise averageDegree or degreeExponent/],
    [{ minimumCommunitySize: 90 }, /minimumCommunitySize is above/],
    [{ minimumCommunitySize: 79, nodeCount: 200 }, /lower minimumCommunitySize or raise max/],
    [
      { mixing: 0, maximumCommunitySize: 40 },
      /has 50 of them in its community, but no community is large enough: raise maximumComm/,
    ],
    [
      { nodeCount: 100, minimumCommunitySize: 60, maximumCommunitySize: 100 },
      /no graph was found in 10 tries: some edges between communities could not be placed: lower "mixing/,
    ],
    // One of the two communities has more edge ends than the other.
    [
      {
        nodeCount: 300,
        averageDegree: 140,
        maximumDegree: 150,
        mixing: 1,
        minimumCommunitySize: 149,
        maximumCommunitySize: 151,
      },
      /no graph was found in 10 tries: some edges between communities could not be placed: lower "mixing/,
    ],
    [
      { mixing: 0.1, maximumCommunitySize: 46, averageDegree: 45 },
      /no graph was found in 10 tries: the communities were too small for the degrees: raise maximumCommunitySize/,
    ],
  ];
  for (const [change, words] of wrong)
    assert.throws(() => lfr.make({ ...PARAMETERS, ...change }, deriveKey([1])), words);
});

test.run();
