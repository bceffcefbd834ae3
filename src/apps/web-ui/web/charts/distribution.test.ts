import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  type DistributionRow,
  distributionCsv,
  distributionPicture,
  distributionTable,
  distributionText,
} from './distribution.ts';
import { PAGE_PALETTE, svgFile } from './svg.ts';

const ROW: DistributionRow = {
  label: 'default',
  color: 'var(--series-1)',
  runs: [1, 2, 3, 5],
  rounds: [4, 5, 4, 7],
  converged: [true, true, true, true],
  quartiles: [4, 4, 4.5, 5.5, 7],
  mean: 5,
  interval: { low: 4.1, high: 5.9 },
};
const ENDLESS: DistributionRow = {
  label: '<b>hostile</b>',
  color: 'red',
  runs: [1, 2],
  rounds: [3, 10],
  converged: [true, false],
  quartiles: [],
  mean: null,
  interval: null,
};

function picture(rows: readonly DistributionRow[], marked: number | null = null, width = 800) {
  return distributionPicture({ title: 'Rounds', rows, palette: PAGE_PALETTE, marked, width });
}

test('draws a dot with a tooltip for each run', () => {
  const { shapes } = picture([ROW, ENDLESS]);
  const dots = shapes.filter(({ tag }) => tag === 'circle');
  assert.equal(
    dots.map(({ text }) => text),
    [
      'run 1: 4 rounds',
      'run 3: 4 rounds',
      'run 2: 5 rounds',
      'run 5: 7 rounds',
      'run 1: 3 rounds',
      'run 2: 10 rounds, not converged',
    ],
  );
  const x = dots.map(({ attributes }) => Number(attributes.cx));
  assert.is(x[0], x[1]);
  // 3 to 10 rounds are one width, so 4 to 7 are three sevenths of it.
  assert.ok(Math.abs((x[3] - x[0]) / (x[5] - x[4]) - 3 / 7) < 1e-3);
  assert.is(dots[5].attributes.fill, 'var(--ground)');
  assert.is(dots[3].attributes['data-run'], 5);
  assert.equal([dots[3].attributes['data-row'], dots[4].attributes['data-row']], [0, 1]);
});

test('keeps an interval that is wider than the runs inside the axis', () => {
  const { shapes, width } = picture([{ ...ROW, interval: { low: 1, high: 9 } }]);
  const ends = shapes.flatMap(({ tag, attributes: { x1, x2 } }) =>
    tag === 'line' ? [x1, x2] : [],
  );
  assert.ok(ends.length > 0 && ends.every((x) => Number(x) >= 0 && Number(x) <= width), `${ends}`);
});

test('draws quartiles, and the mean if it is known', () => {
  const { shapes } = picture([ROW]);
  const boxes = shapes.filter(({ tag }) => tag === 'rect');
  const diamonds = shapes.filter(({ tag }) => tag === 'path');
  assert.is(boxes.length, 1);
  assert.is(diamonds.length, 1);
  const perRound = (800 - 28) / 4;
  assert.is(boxes[0].attributes.width, Math.round(1.5 * perRound * 100) / 100);
  const none = picture([ENDLESS]).shapes;
  assert.is(none.filter(({ tag }) => tag === 'rect' || tag === 'path').length, 0);
});

test('highlights a run in each row', () => {
  const marked = picture([ROW, ENDLESS], 2).shapes.filter(
    ({ tag, attributes }) => tag === 'circle' && attributes.stroke === 'var(--text)',
  );
  assert.equal(
    marked.map(({ text }) => text),
    ['run 2: 5 rounds', 'run 2: 10 rounds, not converged'],
  );
});

test('draws no rows, a single value, and many runs', () => {
  const many = Array.from({ length: 20_000 }, (_, run) => (run * 7919) % 5000);
  const large = {
    ...ROW,
    rounds: many,
    runs: many.map((_, run) => run + 1),
    converged: many.map(() => true),
  };
  for (const rows of [
    [],
    [{ ...ROW, rounds: [], runs: [], converged: [], quartiles: [] }],
    [large],
  ]) {
    for (const width of [200, 1400]) {
      const { shapes, height } = picture(rows, null, width);
      assert.ok(shapes.length < 1500, `${shapes.length}`);
      assert.ok(height > 0);
      assert.not.match(JSON.stringify(shapes), /null|NaN|Infinity/);
    }
  }
  const said = picture([large]).shapes.flatMap(({ text }) => text ?? []);
  assert.ok(said.some((text) => /one dot: up to \d+ runs/.test(text)));
});

test('keeps all dots within the picture', () => {
  for (const width of [200, 390, 1400]) {
    const { shapes, height } = picture([{ ...ROW, rounds: [1, 1, 1, 100] }, ROW], null, width);
    for (const { tag, attributes } of shapes) {
      if (tag !== 'circle') continue;
      const x = Number(attributes.cx);
      const y = Number(attributes.cy);
      assert.ok(x > 0 && x < width && y > 0 && y < height, `${x} ${y}`);
    }
  }
});

test('table, CSV and description contain the same numbers', () => {
  assert.equal(distributionTable([ROW, ENDLESS]).slice(1), [
    ['default', '4', '0', '4', '4', '4.5', '5.5', '7', '5.00 (4.10 to 5.90)'],
    ['<b>hostile</b>', '2', '1', '', '', '', '', '', ''],
  ]);
  assert.is(
    distributionCsv([ROW, ENDLESS]),
    'row,run,rounds,converged\ndefault,1,4,true\ndefault,2,5,true\ndefault,3,4,true\ndefault,5,7,true\n<b>hostile</b>,1,3,true\n<b>hostile</b>,2,10,false\n',
  );
  assert.is(
    distributionText([ROW, ENDLESS]),
    'default: 4 runs, median 4.5, quartiles 4 and 5.5, mean 5.00 (4.10 to 5.90); <b>hostile</b>: 2 runs, 1 not converged',
  );
});

test('escapes labels', () => {
  const file = svgFile(picture([ENDLESS]), '#fff');
  assert.match(file, '&lt;b&gt;hostile&lt;/b&gt;');
  assert.not.match(file, '<b>');
  assert.match(file, '<title>run 2: 10 rounds, not converged</title></circle>');
});

test.run();
